<?xml version="1.0" encoding="UTF-8"?>
<!--
SPDX-FileCopyrightText: The Dead Letter Office authors
SPDX-License-Identifier: GPL-3.0-or-later

JSON while it is being edited. Each line is coloured by itself, so that an unclosed quote or bracket affects no other.
-->
<language name="Payload JSON" section="Markup" version="1" kateversion="5.79" hidden="true">
  <highlighting>
    <contexts>
      <context name="Tokens" attribute="Error">
        <DetectSpaces attribute="Space"/>
        <AnyChar String="{}:," attribute="Punctuation"/>
        <AnyChar String="[]" attribute="Bracket"/>
        <RegExpr String="&quot;(?=(?:[^&quot;\\]++|\\.)*+&quot;\s*:)" attribute="Name" context="Name"/>
        <DetectChar char="&quot;" attribute="String" context="String"/>
        <RegExpr String="-?\d++(?:\.\d++)?(?:[Ee][+-]?\d++)?" attribute="Number"/>
        <RegExpr String="(?:true|false|null)\b" attribute="Literal"/>
        <DetectIdentifier/>
      </context>
      <context name="Name" attribute="Name" lineEndContext="#pop">
        <DetectChar char="&quot;" attribute="Name" context="#pop"/>
        <IncludeRules context="String contents"/>
      </context>
      <context name="String" attribute="String" lineEndContext="#pop">
        <DetectChar char="&quot;" attribute="String" context="#pop"/>
        <IncludeRules context="String contents"/>
      </context>
      <context name="String contents" attribute="String">
        <DetectIdentifier/>
        <RegExpr String="\\(?:u[[:xdigit:]]{4}|.)" attribute="Escape"/>
      </context>
    </contexts>
    <itemDatas>
      <itemData name="Space" defStyleNum="dsNormal"/>
      <itemData name="Punctuation" defStyleNum="dsFunction"/>
      <itemData name="Bracket" defStyleNum="dsOthers"/>
      <itemData name="Name" defStyleNum="dsDataType"/>
      <itemData name="String" defStyleNum="dsString"/>
      <itemData name="Escape" defStyleNum="dsChar"/>
      <itemData name="Number" defStyleNum="dsDecVal"/>
      <itemData name="Literal" defStyleNum="dsKeyword"/>
      <itemData name="Error" defStyleNum="dsError"/>
    </itemDatas>
  </highlighting>
</language>
