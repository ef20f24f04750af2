<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-FileCopyrightText: The Dead Letter Office authors -->
<component type="desktop-application">
  <id>io.github.deadletteroffice.DeadLetterOffice</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Dead Letter Office</name>
  <summary>Inspect, repair and redrive messages in dead-letter queues</summary>
  <description>
    <p>
      Dead Letter Office is a tool for dead-letter queues. It shows which queues and consumer groups are affected and why each
      message failed, edits a payload without changing its other bytes, and redrives messages without losing any.
    </p>
    <p>It supports Apache Kafka, RabbitMQ, Queen MQ, Amazon SQS and EZGH Cloud Queues, and includes a practice broker.</p>
  </description>
  <launchable type="desktop-id">io.github.deadletteroffice.DeadLetterOffice.desktop</launchable>
  <developer id="io.github.deadletteroffice">
    <name>The Dead Letter Office authors</name>
  </developer>
  <categories>
    <category>Development</category>
  </categories>
  <content_rating type="oars-1.1"/>
  <provides>
    <binary>dead-letter-office</binary>
  </provides>
  <releases>
    <release version="0.5.0" date="2027-01-09" type="development">
      <description>
        <p>A message that would do harm now stays in the DLQ, and the rest are sent.</p>
        <p>A team can share decisions, notes and history through PostgreSQL, and sends no message twice.</p>
        <p>The chart gives each cause a lasting colour, and keeps the causes of removed messages.</p>
        <p>The editor suggests members and values, and has the line and selection keys of VS Code.</p>
        <p>Before you upgrade, back up the data folder, because earlier releases refuse the new journal.</p>
        <p>Several defaults have changed. The manual's changelog lists the steps for scripts and remembered decisions.</p>
      </description>
    </release>
    <release version="0.4.0" date="2027-01-04" type="development">
      <description>
        <p>You decide once what to do with a failure cause. The next day, one review carries out all that is decided.</p>
        <p>You can undo a delete, and see every action with its messages on one History page.</p>
        <p>Orders on encrypted queues can be found and redriven later. A pasted list finds what a single search finds.</p>
        <p>A large redrive slows down or pauses when its messages fail again, and can wait for the consumer to recover.</p>
        <p>Looking at a DLQ costs the broker less, and stops before a delivery limit removes a message.</p>
        <p>Incident files and ticket summaries hide all personal data that the program recognises.</p>
        <p>Before you upgrade, back up the data folder, because earlier releases refuse the new journal.</p>
        <p>Afterwards, check your notes on causes, which are grouped anew. The manual's changelog lists the changes for scripts.</p>
      </description>
    </release>
    <release version="0.3.0" date="2027-01-01">
      <description>
        <p>Marks the faulty field of a payload and suggests a fix for all messages with that cause.</p>
        <p>The overview shows what failed on all connections while you were away.</p>
        <p>One search covers every DLQ and the history, for one ID or a pasted list.</p>
        <p>Connections work through SSH tunnels, proxies and sign-in gateways.</p>
        <p>A dry run with --json prints its notes. Verification notices a RabbitMQ restart that closely follows a redrive.</p>
        <p>Two releases were numbered 0.2.0. The manual's changelog has the steps for each.</p>
      </description>
    </release>
    <release version="0.2.0" date="2026-12-27">
      <description>
        <p>Adds RabbitMQ and Kafka, failure reasons from headers, saved fixes, masking and alerts to Slack, Teams and PagerDuty.</p>
        <p>Fixes a crash at every start after the layout of a maximised window was changed.</p>
      </description>
    </release>
    <release version="0.1.0" date="2026-11-29">
      <description>
        <p>First release: inspect, repair and redrive dead letters on Queen MQ.</p>
      </description>
    </release>
  </releases>
</component>
