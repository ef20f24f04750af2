<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de_DE" sourcelanguage="en">
<context>
    <name>AddressMapText</name>
    <message>
        <source>Entry %1 of the address map must have the form HOST:PORT=HOST:PORT, with the real address first.</source>
        <translation>Eintrag %1 der Adresszuordnung muss die Form HOST:PORT=HOST:PORT haben, mit der echten Adresse zuerst.</translation>
    </message>
    <message>
        <source>The address map has two entries for %1.</source>
        <translation>Die Adresszuordnung hat zwei Einträge für %1.</translation>
    </message>
</context>
<context>
    <name>AddressTr</name>
    <message>
        <source>This was read as the management URL. Check the AMQP port (%1) and the vhost (%2).</source>
        <translation>Dies wurde als Management-URL gelesen. Prüfen Sie den AMQP-Port (%1) und den Vhost (%2).</translation>
    </message>
    <message>
        <source>URL parameters are ignored. Set certificates in the connection&apos;s network settings.</source>
        <translation>URL-Parameter werden ignoriert. Geben Sie Zertifikate in den Netzwerkeinstellungen der Verbindung an.</translation>
    </message>
    <message>
        <source>URL parameters are ignored. The program sets its own heartbeat, timeouts and limits.</source>
        <translation>URL-Parameter werden ignoriert. Das Programm setzt Heartbeat, Timeouts und Limits selbst.</translation>
    </message>
    <message>
        <source>The management URL must not contain a username or password.</source>
        <translation>Die Management-URL darf weder Benutzername noch Passwort enthalten.</translation>
    </message>
    <message>
        <source>Invalid management URL. Example: https://rabbit.example.com:15671.</source>
        <translation>Ungültige Management-URL. Beispiel: https://rabbit.example.com:15671.</translation>
    </message>
</context>
<context>
    <name>AwsErrorText</name>
    <message>
        <source>No AWS credentials were found on this computer.</source>
        <translation>Auf diesem Computer wurden keine AWS-Zugangsdaten gefunden.</translation>
    </message>
    <message>
        <source>Sign in with the AWS CLI, choose a profile with credentials, or enter an access key. An instance role requires the AWS CLI.</source>
        <translation>Melden Sie sich mit der AWS CLI an, wählen Sie ein Profil mit Zugangsdaten oder geben Sie einen Zugriffsschlüssel ein. Eine Instanzrolle erfordert die AWS CLI.</translation>
    </message>
    <message>
        <source>AWS profile %1 was not found.</source>
        <translation>Das AWS-Profil %1 wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>Correct the profile name in the connection settings.</source>
        <translation>Korrigieren Sie den Profilnamen in den Verbindungseinstellungen.</translation>
    </message>
    <message>
        <source>AWS profile %1 cannot be used: its settings are incomplete, contradictory or circular.</source>
        <translation>Das AWS-Profil %1 kann nicht verwendet werden: Seine Einstellungen sind unvollständig, widersprüchlich oder zirkulär.</translation>
    </message>
    <message>
        <source>Correct the profile, choose another one, or enter an access key.</source>
        <translation>Korrigieren Sie das Profil, wählen Sie ein anderes oder geben Sie einen Zugriffsschlüssel ein.</translation>
    </message>
    <message>
        <source>An AWS configuration file cannot be read: %1</source>
        <translation>Eine AWS-Konfigurationsdatei ist nicht lesbar: %1</translation>
    </message>
    <message>
        <source>An AWS configuration file has an invalid line or a duplicate section or key: %1</source>
        <translation>Eine AWS-Konfigurationsdatei enthält eine ungültige Zeile oder einen doppelten Abschnitt oder Schlüssel: %1</translation>
    </message>
    <message>
        <source>Correct that line, then reconnect.</source>
        <translation>Korrigieren Sie die Zeile und verbinden Sie sich erneut.</translation>
    </message>
    <message>
        <source>AWS_ACCESS_KEY_ID is set, but AWS_SECRET_ACCESS_KEY is not.</source>
        <translation>AWS_ACCESS_KEY_ID ist gesetzt, AWS_SECRET_ACCESS_KEY aber nicht.</translation>
    </message>
    <message>
        <source>Set both variables or neither.</source>
        <translation>Setzen Sie beide Variablen oder keine.</translation>
    </message>
    <message>
        <source>The AWS SSO session has expired.</source>
        <translation>Die AWS-SSO-Sitzung ist abgelaufen.</translation>
    </message>
    <message>
        <source>Run “aws sso login”, then reconnect.</source>
        <translation>Führen Sie „aws sso login“ aus und verbinden Sie sich erneut.</translation>
    </message>
    <message>
        <source>The AWS SSO token could not be refreshed: the service is unavailable.</source>
        <translation>Das AWS-SSO-Token konnte nicht erneuert werden: Der Dienst ist nicht verfügbar.</translation>
    </message>
    <message>
        <source>Try again later.</source>
        <translation>Versuchen Sie es später erneut.</translation>
    </message>
    <message>
        <source>The profile&apos;s role could not be assumed. %1</source>
        <translation>Die Rolle des Profils konnte nicht übernommen werden. %1</translation>
    </message>
    <message>
        <source>Request permission to assume the role.</source>
        <translation>Fordern Sie die Berechtigung für diese Rolle an.</translation>
    </message>
    <message>
        <source>Run the command in a terminal to check it. It cannot prompt for input here.</source>
        <translation>Prüfen Sie den Befehl in einem Terminal. Hier kann er keine Eingaben abfragen.</translation>
    </message>
    <message>
        <source>Install the current AWS CLI version 2 and make sure that “aws” is on the PATH.</source>
        <translation>Installieren Sie die aktuelle AWS CLI Version 2 und stellen Sie sicher, dass „aws“ im PATH liegt.</translation>
    </message>
    <message>
        <source>The program for %1 could not be started: %2</source>
        <translation>Das Programm für %1 konnte nicht gestartet werden: %2</translation>
    </message>
    <message>
        <source>Check that it is executable, and give its full path without “~” or variables.</source>
        <translation>Prüfen Sie, ob es ausführbar ist, und geben Sie den vollständigen Pfad ohne „~“ und Variablen an.</translation>
    </message>
    <message>
        <source>The profile&apos;s credential_process failed. %1</source>
        <translation>Der credential_process des Profils ist fehlgeschlagen. %1</translation>
    </message>
    <message>
        <source>The program for %1 timed out. %2</source>
        <translation>Zeitüberschreitung beim Programm für %1. %2</translation>
    </message>
    <message>
        <source>The program for %1 did not print valid credentials.</source>
        <translation>Das Programm für %1 hat keine gültigen Zugangsdaten ausgegeben.</translation>
    </message>
    <message>
        <source>It must print JSON with Version 1, AccessKeyId and SecretAccessKey.</source>
        <translation>Es muss JSON mit Version 1, AccessKeyId und SecretAccessKey ausgeben.</translation>
    </message>
    <message>
        <source>The program for %1 returned expired credentials.</source>
        <translation>Das Programm für %1 hat abgelaufene Zugangsdaten geliefert.</translation>
    </message>
    <message>
        <source>Sign in again, and check this computer&apos;s clock.</source>
        <translation>Melden Sie sich erneut an und prüfen Sie die Uhr dieses Computers.</translation>
    </message>
    <message>
        <source>The credential_process of AWS profile %1 starts this program with the same profile.</source>
        <translation>Der credential_process des AWS-Profils %1 startet dieses Programm mit demselben Profil.</translation>
    </message>
    <message>
        <source>Signing in with %1 requires the AWS CLI, which was not found.</source>
        <translation>Die Anmeldung mit %1 erfordert die AWS CLI, die nicht gefunden wurde.</translation>
    </message>
    <message>
        <source>Signing in with %1 requires “aws configure export-credentials”, which the installed AWS CLI lacks.</source>
        <translation>Die Anmeldung mit %1 erfordert „aws configure export-credentials“, das der installierten AWS CLI fehlt.</translation>
    </message>
    <message>
        <source>The profile uses mfa_serial, and the AWS CLI needs a terminal to ask for the MFA code.</source>
        <translation>Das Profil verwendet mfa_serial, und die AWS CLI benötigt ein Terminal, um den MFA-Code abzufragen.</translation>
    </message>
    <message>
        <source>Run “aws sts get-caller-identity --profile %1” in a terminal, then reconnect.</source>
        <translation>Führen Sie „aws sts get-caller-identity --profile %1“ in einem Terminal aus und verbinden Sie sich dann erneut.</translation>
    </message>
    <message>
        <source>The AWS CLI could not sign in with %1. %2</source>
        <translation>Die AWS CLI konnte sich nicht mit %1 anmelden. %2</translation>
    </message>
    <message>
        <source>Sign in with the AWS CLI in a terminal, then reconnect.</source>
        <translation>Melden Sie sich in einem Terminal mit der AWS CLI an und verbinden Sie sich dann erneut.</translation>
    </message>
    <message>
        <source>Correct the file or its permissions, then reconnect.</source>
        <translation>Korrigieren Sie die Datei oder ihre Berechtigungen und verbinden Sie sich erneut.</translation>
    </message>
    <message>
        <source>The program for %1 printed more than the limit of %2.</source>
        <translation>Die Ausgabe des Programms für %1 überschreitet das Limit von %2.</translation>
    </message>
</context>
<context>
    <name>BootstrapTr</name>
    <message>
        <source>TLS is assumed. For a listener without TLS, use kafka://.</source>
        <translation>TLS wird angenommen. Verwenden Sie kafka:// für einen Listener ohne TLS.</translation>
    </message>
</context>
<context>
    <name>BrokerDescriptor</name>
    <message>
        <source>&amp;URL:</source>
        <translation>&amp;URL:</translation>
    </message>
    <message>
        <source>Enter the broker URL.</source>
        <translation>Geben Sie die Broker-URL ein.</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keine Datei</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>To&amp;ken:</source>
        <translation>To&amp;ken:</translation>
    </message>
    <message>
        <source>API key</source>
        <translation>API-Schlüssel</translation>
    </message>
    <message>
        <source>API &amp;key:</source>
        <translation>A&amp;PI-Schlüssel:</translation>
    </message>
    <message>
        <source>Username and password</source>
        <translation>Benutzername und Passwort</translation>
    </message>
    <message>
        <source>&amp;Password:</source>
        <translation>&amp;Passwort:</translation>
    </message>
    <message>
        <source>Use&amp;rname:</source>
        <translation>Benut&amp;zername:</translation>
    </message>
    <message>
        <source>Enter the username.</source>
        <translation>Geben Sie den Benutzernamen ein.</translation>
    </message>
    <message>
        <source>FIFO group</source>
        <translation>FIFO-Gruppe</translation>
    </message>
    <message>
        <source>&amp;FIFO group:</source>
        <translation>&amp;FIFO-Gruppe:</translation>
    </message>
    <message>
        <source>Warning: %1:// sends the credentials unencrypted. Use %2 if the broker supports it.</source>
        <translation>Achtung: %1:// überträgt die Zugangsdaten unverschlüsselt. Verwenden Sie %2, wenn der Broker es unterstützt.</translation>
    </message>
    <message>
        <source>Bound to:</source>
        <translation>Gebunden an:</translation>
    </message>
    <message>
        <source>Rebind to the cluster found at the next connection</source>
        <translation>An den Cluster der nächsten Verbindung binden</translation>
    </message>
</context>
<context>
    <name>CanaryCheck</name>
    <message>
        <source>That is because %1.</source>
        <translation>Grund: %1.</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
</context>
<context>
    <name>CauseTexts</name>
    <message>
        <source>Investigating</source>
        <translation>In Untersuchung</translation>
    </message>
    <message>
        <source>Fix ready</source>
        <translation>Korrektur bereit</translation>
    </message>
    <message>
        <source>Resolved</source>
        <translation>Gelöst</translation>
    </message>
    <message>
        <source>Won’t fix</source>
        <translation>Wird nicht behoben</translation>
    </message>
    <message>
        <source>No status</source>
        <translation>Kein Status</translation>
    </message>
    <message>
        <source>Owner: %1</source>
        <translation>Zuständig: %1</translation>
    </message>
    <message>
        <source>Not tied to a queue</source>
        <translation>Keiner Queue zugeordnet</translation>
    </message>
</context>
<context>
    <name>ChainSettings</name>
    <message>
        <source>A queue can have at most %1 decoders.</source>
        <translation>Eine Queue kann höchstens %1 Decoder haben.</translation>
    </message>
    <message>
        <source>The codec needs a command.</source>
        <translation>Der Codec braucht einen Befehl.</translation>
    </message>
    <message>
        <source>The schema decoder needs a file.</source>
        <translation>Der Schema-Decoder braucht eine Datei.</translation>
    </message>
    <message>
        <source>The codec “%1” was not found, or is not executable.</source>
        <translation>Der Codec „%1“ wurde nicht gefunden oder ist nicht ausführbar.</translation>
    </message>
</context>
<context>
    <name>CheckText</name>
    <message>
        <source>Cannot read the file %1.</source>
        <translation>Die Datei %1 ist nicht lesbar.</translation>
    </message>
    <message>
        <source>Choose the client certificate and its key on the Network tab.</source>
        <translation>Wählen Sie das Client-Zertifikat und seinen Schlüssel unter „Netzwerk“.</translation>
    </message>
    <message>
        <source>Specify both the client certificate and its key.</source>
        <translation>Geben Sie Client-Zertifikat und Schlüssel gemeinsam an.</translation>
    </message>
</context>
<context>
    <name>CloudWatchArchive</name>
    <message>
        <source>Earlier depths need the permission cloudwatch:GetMetricData.</source>
        <translation>Für den früheren Verlauf ist die Berechtigung cloudwatch:GetMetricData nötig.</translation>
    </message>
    <message>
        <source>Earlier depths could not be read from CloudWatch. See Activity for details.</source>
        <translation>Der frühere Verlauf konnte nicht aus CloudWatch gelesen werden. Details stehen unter „Aktivität“.</translation>
    </message>
</context>
<context>
    <name>CodecProcess</name>
    <message>
        <source>The codec could not be started: %1</source>
        <translation>Der Codec konnte nicht gestartet werden: %1</translation>
    </message>
    <message>
        <source>The codec&apos;s answer exceeds the limit of %1 MiB.</source>
        <translation>Die Antwort des Codecs überschreitet die Grenze von %1 MiB.</translation>
    </message>
    <message>
        <source>The codec did not answer within %1 s. It must flush each line.</source>
        <translation>Der Codec hat nicht innerhalb von %1 s geantwortet. Er muss jede Zeile sofort ausgeben.</translation>
    </message>
    <message>
        <source>The codec crashed.</source>
        <translation>Der Codec ist abgestürzt.</translation>
    </message>
    <message>
        <source>The codec exited with code %1.</source>
        <translation>Der Codec wurde mit Code %1 beendet.</translation>
    </message>
    <message>
        <source>The codec&apos;s answer is not one line of JSON with the request&apos;s “id” and a “payload” in Base64.</source>
        <translation>Die Antwort des Codecs ist keine JSON-Zeile mit der „id“ der Anfrage und einer „payload“ in Base64.</translation>
    </message>
</context>
<context>
    <name>ConsumerGroupCheck</name>
    <message>
        <source>These groups did not fail the original, so they process it twice: %1.</source>
        <translation>In diesen Gruppen ist das Original nicht fehlgeschlagen, sie verarbeiten es daher zweimal: %1.</translation>
    </message>
</context>
<context>
    <name>ContentCheck</name>
    <message>
        <source>A replay keeps the exact numbers.</source>
        <translation>Ein Replay behält die exakten Zahlen.</translation>
    </message>
    <message>
        <source>For example: %1</source>
        <translation>Zum Beispiel: %1</translation>
    </message>
</context>
<context>
    <name>CountEstimate</name>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>the counts of “%1” take up to %2 to show a delivery, and unless it is then seen empty, a failing message needs time to reach the DLQ</source>
        <translation>die Zähler von „%1“ zeigen eine Zustellung erst nach bis zu %2, und falls die Queue dann nicht leer ist, braucht eine fehlschlagende Nachricht Zeit bis zur DLQ</translation>
    </message>
    <message>
        <source>A message that keeps failing in “%1” is assumed to reach the DLQ within %2.</source>
        <translation>Es wird angenommen, dass eine Nachricht, die in „%1“ immer wieder fehlschlägt, die DLQ innerhalb von %2 erreicht.</translation>
    </message>
    <message>
        <source>messages in “%1” can expire before its counts show that they were consumed</source>
        <translation>Nachrichten in „%1“ können ablaufen, bevor die Zähler zeigen, dass sie verarbeitet wurden</translation>
    </message>
    <message>
        <source>Raise the queue&apos;s retention period.</source>
        <translation>Erhöhen Sie die Aufbewahrungsdauer der Queue.</translation>
    </message>
    <message>
        <source>If its consumer takes longer or gives up sooner, set the queue&apos;s retry time.</source>
        <translation>Wenn ihr Consumer länger braucht oder früher aufgibt, legen Sie die Wiederholungszeit der Queue fest.</translation>
    </message>
</context>
<context>
    <name>CredentialTr</name>
    <message>
        <source>Character %1 of the token or key (%2) cannot be sent in a header. Copy it again.</source>
        <translation>Zeichen %1 des Tokens oder Schlüssels (%2) kann nicht in einem Header gesendet werden. Kopieren Sie den Wert erneut.</translation>
    </message>
    <message>
        <source>The token or key is blank.</source>
        <translation>Das Token oder der Schlüssel ist leer.</translation>
    </message>
</context>
<context>
    <name>Decryption</name>
    <message>
        <source>The encrypted field %1 cannot be moved, copied or removed.</source>
        <translation>Das verschlüsselte Feld %1 kann nicht verschoben, kopiert oder entfernt werden.</translation>
    </message>
    <message>
        <source>No key decrypts %1, so it cannot be changed.</source>
        <translation>Kein Schlüssel entschlüsselt %1, daher kann es nicht geändert werden.</translation>
    </message>
    <message>
        <source>The payload is encrypted, and there is no decryption key.</source>
        <translation>Die Payload ist verschlüsselt, und es gibt keinen Schlüssel.</translation>
    </message>
    <message>
        <source>No key decrypts the payload. It may also be damaged.</source>
        <translation>Kein Schlüssel entschlüsselt die Payload. Sie kann auch beschädigt sein.</translation>
    </message>
    <message>
        <source>The payload has more than %L1 encrypted fields.</source>
        <translation>Die Payload hat mehr als %L1 verschlüsselte Felder.</translation>
    </message>
    <message>
        <source>Plain text would lose the fields beside the cipher text.</source>
        <translation>Im Klartext gingen die Felder neben dem Chiffretext verloren.</translation>
    </message>
    <message>
        <source>The payload could not be encrypted. Fields that are stored beside the cipher text must stay first and unchanged.</source>
        <translation>Der Payload konnte nicht verschlüsselt werden. Felder, die neben dem Chiffretext stehen, müssen vorn und unverändert bleiben.</translation>
    </message>
    <message>
        <source>%1 is stored beside the cipher text and cannot be changed.</source>
        <translation>%1 steht neben dem Chiffretext und kann nicht geändert werden.</translation>
    </message>
</context>
<context>
    <name>DeepLink</name>
    <message>
        <source>The link is too long.</source>
        <translation>Der Link ist zu lang.</translation>
    </message>
    <message>
        <source>The link is incomplete. Copy all of it, and put it in quotes on the command line.</source>
        <translation>Der Link ist unvollständig. Kopieren Sie ihn ganz und setzen Sie ihn auf der Kommandozeile in Anführungszeichen.</translation>
    </message>
    <message>
        <source>The link has the unknown parameter “%1”. It may be from a newer version.</source>
        <translation>Der Link hat den unbekannten Parameter „%1“. Er stammt vielleicht aus einer neueren Version.</translation>
    </message>
    <message>
        <source>The link is for the unknown broker type “%1”.</source>
        <translation>Der Link gilt für den unbekannten Broker-Typ „%1“.</translation>
    </message>
</context>
<context>
    <name>DestinationCheck</name>
    <message>
        <source>If it does not, sending creates it.</source>
        <translation>Falls nicht, wird es beim Senden angelegt.</translation>
    </message>
    <message>
        <source>It is unknown whether the destination queue encrypts them at rest.</source>
        <translation>Ob die Ziel-Queue sie verschlüsselt speichert, ist unbekannt.</translation>
    </message>
    <message>
        <source>The destination queue encrypts them again, but only if the broker has a key.</source>
        <translation>Die Ziel-Queue verschlüsselt sie wieder, aber nur, wenn der Broker einen Schlüssel hat.</translation>
    </message>
    <message>
        <source>The destination queue stores them unencrypted.</source>
        <translation>Die Ziel-Queue speichert sie unverschlüsselt.</translation>
    </message>
</context>
<context>
    <name>EntryText</name>
    <message>
        <source>Its “%1” must be one of: %2.</source>
        <translation>Für „%1“ sind diese Werte möglich: %2.</translation>
    </message>
    <message>
        <source>Its “url” must be an address such as %1.</source>
        <translation>„url“ muss eine Adresse wie %1 sein.</translation>
    </message>
    <message>
        <source>Its option “%1” must be a string.</source>
        <translation>Die Option „%1“ muss eine Zeichenkette sein.</translation>
    </message>
    <message>
        <source>The connection is read-only until the file is corrected.</source>
        <translation>Die Verbindung ist schreibgeschützt, bis die Datei korrigiert ist.</translation>
    </message>
</context>
<context>
    <name>ExternalCodec</name>
    <message>
        <source>The codec is paused for a minute after repeated failures. %1</source>
        <translation>Der Codec pausiert nach wiederholten Fehlern eine Minute. %1</translation>
    </message>
    <message>
        <source>The codec reported an error: %1</source>
        <translation>Der Codec meldet einen Fehler: %1</translation>
    </message>
    <message>
        <source>What the codec encoded does not decode to the edited payload.</source>
        <translation>Was der Codec kodiert hat, ergibt dekodiert nicht die bearbeitete Payload.</translation>
    </message>
</context>
<context>
    <name>EzghDescriptor</name>
    <message>
        <source>Queue &amp;IDs:</source>
        <translation>&amp;Queue-IDs:</translation>
    </message>
    <message>
        <source>IDs of DLQs and their source queues, separated by spaces or commas</source>
        <translation>IDs der DLQs und ihrer Quell-Queues, durch Leerzeichen oder Kommas getrennt</translation>
    </message>
    <message>
        <source>Only needed if queues cannot be listed</source>
        <translation>Nur nötig, wenn Queues nicht auflistbar sind</translation>
    </message>
    <message>
        <source>Reading and redrive are documented for this broker; the operations below are not. Enable only those that you know work.</source>
        <translation>Lesen und Redrive sind für diesen Broker dokumentiert, die folgenden Operationen nicht. Aktivieren Sie nur, was nachweislich funktioniert.</translation>
    </message>
    <message>
        <source>Sen&amp;d messages</source>
        <translation>Nachrichten sen&amp;den</translation>
    </message>
    <message>
        <source>Receive &amp;messages</source>
        <translation>Nachrichten emp&amp;fangen</translation>
    </message>
    <message>
        <source>Delete messa&amp;ges</source>
        <translation>Nachr&amp;ichten löschen</translation>
    </message>
    <message>
        <source>Purge &amp;queues</source>
        <translation>Queues l&amp;eeren</translation>
    </message>
    <message>
        <source>Overrides:</source>
        <translation>Abweichungen:</translation>
    </message>
    <message>
        <source>Route and field overrides, one per line, such as route.purge = POST /queues/{queue}/purge</source>
        <translation>Abweichende Routen und Felder, eine Angabe pro Zeile, z. B. route.purge = POST /queues/{queue}/purge</translation>
    </message>
    <message>
        <source>Queue depths are unavailable because this server does not list its queues.</source>
        <translation>Queue-Tiefen sind nicht verfügbar, weil dieser Server seine Queues nicht auflistet.</translation>
    </message>
    <message>
        <source>The server at this address has no endpoint for listing queues.</source>
        <translation>Der Server unter dieser Adresse hat keinen Endpunkt zum Auflisten von Queues.</translation>
    </message>
    <message>
        <source>Check the URL, or edit the connection and enter the queue IDs.</source>
        <translation>Prüfen Sie die URL oder tragen Sie die Queue-IDs in der Verbindung ein.</translation>
    </message>
    <message>
        <source>The message could not be received: others in its queue or FIFO message group are ahead of it. Nothing was deleted.</source>
        <translation>Die Nachricht konnte nicht empfangen werden: Andere ihrer Queue oder FIFO-Nachrichtengruppe stehen vor ihr. Es wurde nichts gelöscht.</translation>
    </message>
    <message>
        <source>Handle the older messages first.</source>
        <translation>Bearbeiten Sie zuerst die älteren Nachrichten.</translation>
    </message>
    <message>
        <source>Invalid override “%1”. Use route.NAME = PATH or field.NAME = NAME.</source>
        <translation>Ungültige Angabe „%1“. Verwenden Sie route.NAME = PFAD oder field.NAME = NAME.</translation>
    </message>
</context>
<context>
    <name>FileFault</name>
    <message>
        <source>This is a workbook. Save its sheet as CSV.</source>
        <translation>Dies ist eine Arbeitsmappe. Speichern Sie das Blatt als CSV.</translation>
    </message>
</context>
<context>
    <name>FileFaultText</name>
    <message>
        <source>Standard input</source>
        <translation>Standardeingabe</translation>
    </message>
    <message>
        <source>&quot;%1&quot;</source>
        <comment>a file name</comment>
        <translation>„%1“</translation>
    </message>
    <message>
        <source>Line %1</source>
        <translation>Zeile %1</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>Zeile %1</translation>
    </message>
    <message>
        <source>column %1</source>
        <translation>Spalte %1</translation>
    </message>
    <message>
        <source>The file does not exist.</source>
        <translation>Die Datei existiert nicht.</translation>
    </message>
    <message>
        <source>This is a folder, not a file.</source>
        <translation>Dies ist ein Ordner, keine Datei.</translation>
    </message>
    <message>
        <source>This is a pipe or a device, not a regular file.</source>
        <translation>Dies ist eine Pipe oder ein Gerät, keine reguläre Datei.</translation>
    </message>
    <message>
        <source>The file cannot be read: %1.</source>
        <translation>Die Datei kann nicht gelesen werden: %1.</translation>
    </message>
    <message>
        <source>There is no input.</source>
        <translation>Die Eingabe ist leer.</translation>
    </message>
    <message>
        <source>The file is empty.</source>
        <translation>Die Datei ist leer.</translation>
    </message>
    <message>
        <source>The input is larger than the limit of %1.</source>
        <translation>Die Eingabe überschreitet das Limit von %1.</translation>
    </message>
    <message>
        <source>The line is longer than the limit of %1.</source>
        <translation>Die Zeile überschreitet das Limit von %1.</translation>
    </message>
    <message>
        <source>The text is not valid UTF-8. If its encoding is Windows-1252 or similar, save it as UTF-8.</source>
        <translation>Der Text ist kein gültiges UTF-8. Falls er in Windows-1252 oder ähnlich kodiert ist, speichern Sie ihn als UTF-8.</translation>
    </message>
    <message>
        <source>The file begins as %1, but is truncated or invalid here. Save it as UTF-8.</source>
        <translation>Die Datei beginnt als %1, ist hier aber abgeschnitten oder ungültig. Speichern Sie sie als UTF-8.</translation>
    </message>
</context>
<context>
    <name>Finding</name>
    <message>
        <source>Dead letters of other consumer groups stay, and have no offsets to compare.</source>
        <translation>Dead Letters anderer Consumer-Gruppen bleiben zurück und haben keine Offsets zum Vergleichen.</translation>
    </message>
    <message>
        <source>“%1”</source>
        <translation>„%1“</translation>
    </message>
    <message>
        <source>no consumer group</source>
        <translation>keine Consumer-Gruppe</translation>
    </message>
    <message>
        <source>No queue is known to use this one as its DLQ. These may be live messages.</source>
        <translation>Keine bekannte Queue nutzt diese als DLQ. Es können Live-Nachrichten sein.</translation>
    </message>
    <message>
        <source>If it is a DLQ, mark it as one.</source>
        <translation>Ist sie eine DLQ, markieren Sie sie als solche.</translation>
    </message>
    <message>
        <source>This cannot be undone.</source>
        <translation>Dies kann nicht rückgängig gemacht werden.</translation>
    </message>
    <message>
        <source>Export the messages first.</source>
        <translation>Exportieren Sie die Nachrichten zuerst.</translation>
    </message>
    <message>
        <source>Also deletes unselected dead letters of the same messages: %1.</source>
        <translation>Löscht zusätzlich die nicht ausgewählten Dead Letters derselben Nachrichten: %1.</translation>
    </message>
    <message>
        <source>Select those too, or skip the messages with side effects.</source>
        <translation>Wählen Sie auch diese aus, oder überspringen Sie die Nachrichten mit Nebeneffekten.</translation>
    </message>
    <message numerus="yes">
        <source>This includes %Ln different message(s) that only share the transaction ID and will not be sent.</source>
        <translation>
            <numerusform>Darunter ist %Ln andere Nachricht, die nur dieselbe Transaktions-ID hat und nicht gesendet wird.</numerusform>
            <numerusform>Darunter sind %Ln andere Nachrichten, die nur dieselbe Transaktions-ID haben und nicht gesendet werden.</numerusform>
        </translation>
    </message>
    <message>
        <source>Select those too, or do not force the delete.</source>
        <translation>Wählen Sie auch diese aus, oder erzwingen Sie das Löschen nicht.</translation>
    </message>
    <message>
        <source>The queue has unreadable entries. Any of them may also be deleted, with no copy in the trash.</source>
        <translation>Die Queue enthält unlesbare Einträge. Jeder davon kann mitgelöscht werden, ohne Kopie im Papierkorb.</translation>
    </message>
    <message>
        <source>Do not force the delete.</source>
        <translation>Erzwingen Sie das Löschen nicht.</translation>
    </message>
    <message>
        <source>A sent message stays in the DLQ until you republish or delete the other message with its transaction ID.</source>
        <translation>Eine gesendete Nachricht bleibt in der DLQ, bis Sie die andere Nachricht mit ihrer Transaktions-ID neu veröffentlichen oder löschen.</translation>
    </message>
    <message>
        <source>Correct what the other message is refused for.</source>
        <translation>Beheben Sie den Grund, aus dem die andere Nachricht abgelehnt wird.</translation>
    </message>
    <message>
        <source>Also deletes the stored message itself. Consumer groups that have not read it yet will never receive it.</source>
        <translation>Löscht auch die gespeicherte Nachricht selbst. Consumer-Gruppen, die sie noch nicht gelesen haben, erhalten sie nie.</translation>
    </message>
    <message>
        <source>Keep the originals until every group has caught up.</source>
        <translation>Behalten Sie die Originale, bis jede Gruppe aufgeholt hat.</translation>
    </message>
    <message>
        <source>The copy is sent first.</source>
        <translation>Die Kopie wird zuerst gesendet.</translation>
    </message>
    <message>
        <source>A message must be received before it can be deleted. This temporarily hides other messages in the queue and increases their receive count.</source>
        <translation>Zum Löschen muss eine Nachricht empfangen werden. Das verbirgt andere Nachrichten der Queue vorübergehend und erhöht deren Empfangsanzahl.</translation>
    </message>
    <message>
        <source>Not checked: whether the DLQ has changed since it was read.</source>
        <translation>Nicht geprüft: ob sich die DLQ seit dem Lesen geändert hat.</translation>
    </message>
    <message numerus="yes">
        <source>Out of order: %Ln message(s) overtake an older one that stays in the DLQ.</source>
        <translation>
            <numerusform>Reihenfolge verletzt: %Ln Nachricht überholt eine ältere, die in der DLQ bleibt.</numerusform>
            <numerusform>Reihenfolge verletzt: %Ln Nachrichten überholen eine ältere, die in der DLQ bleibt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Select the older messages too, or leave these out.</source>
        <translation>Wählen Sie auch die älteren Nachrichten aus, oder lassen Sie diese hier aus.</translation>
    </message>
    <message numerus="yes">
        <source>The original order of %Ln message(s) is unknown: messages that failed again after a redrive have lost their place in the DLQ.</source>
        <translation>
            <numerusform>Die ursprüngliche Reihenfolge von %Ln Nachricht ist unbekannt: Nachrichten, die nach einem Redrive erneut fehlschlugen, haben ihren Platz in der DLQ verloren.</numerusform>
            <numerusform>Die ursprüngliche Reihenfolge von %Ln Nachrichten ist unbekannt: Nachrichten, die nach einem Redrive erneut fehlschlugen, haben ihren Platz in der DLQ verloren.</numerusform>
        </translation>
    </message>
    <message>
        <source>Leave them out, and redrive them one at a time in the right order.</source>
        <translation>Lassen Sie sie aus, und führen Sie sie einzeln in der richtigen Reihenfolge zurück.</translation>
    </message>
    <message>
        <source>The original order is not certain.</source>
        <translation>Die ursprüngliche Reihenfolge ist nicht sicher.</translation>
    </message>
    <message>
        <source>Redrive the messages of one key separately, in the right order.</source>
        <translation>Führen Sie die Nachrichten eines Schlüssels getrennt und in der richtigen Reihenfolge zurück.</translation>
    </message>
    <message>
        <source>Order is not preserved: an older message may arrive after a newer one.</source>
        <translation>Die Reihenfolge bleibt nicht erhalten: Eine ältere Nachricht kann nach einer neueren ankommen.</translation>
    </message>
    <message>
        <source>Send them in order.</source>
        <translation>Senden Sie sie der Reihe nach.</translation>
    </message>
    <message>
        <source>Not checked: whether this overtakes an older message. The list is incomplete or out of date.</source>
        <translation>Nicht geprüft: ob eine ältere Nachricht überholt wird. Die Liste ist unvollständig oder veraltet.</translation>
    </message>
    <message>
        <source>The broker has no queue %1. Sending creates it, and it may have no consumers.</source>
        <translation>Der Broker hat keine Queue %1. Das Senden legt sie an; sie hat möglicherweise keine Consumer.</translation>
    </message>
    <message>
        <source>Check the name of the destination.</source>
        <translation>Prüfen Sie den Namen des Ziels.</translation>
    </message>
    <message>
        <source>The destination is a DLQ, so the messages may never reach a consumer.</source>
        <translation>Das Ziel ist eine DLQ. Möglicherweise empfängt kein Consumer die Nachrichten.</translation>
    </message>
    <message>
        <source>Choose the queue that the consumer reads.</source>
        <translation>Wählen Sie die Queue, die der Consumer liest.</translation>
    </message>
    <message>
        <source>Every consumer group of “%1” gets the copy.</source>
        <translation>Jede Consumer-Gruppe von „%1“ erhält die Kopie.</translation>
    </message>
    <message>
        <source>If they cannot handle a duplicate, choose a queue that only the failed group reads.</source>
        <translation>Können sie mit einem Duplikat nicht umgehen, wählen Sie eine Queue, die nur die Gruppe mit dem Fehler liest.</translation>
    </message>
    <message>
        <source>The destination differs from the source.</source>
        <translation>Das Ziel weicht von der Quelle ab.</translation>
    </message>
    <message>
        <source>Messages without a source queue go to the DLQ&apos;s default destination: %1.</source>
        <translation>Nachrichten ohne Quell-Queue gehen an das Standardziel der DLQ: %1.</translation>
    </message>
    <message>
        <source>Not checked: whether “%1” exists.</source>
        <translation>Nicht geprüft: ob „%1“ existiert.</translation>
    </message>
    <message>
        <source>Not checked: whether the destination exists and accepts messages of this size. Its attributes could not be read.</source>
        <translation>Nicht geprüft: ob das Ziel existiert und Nachrichten dieser Größe annimmt. Seine Attribute konnten nicht gelesen werden.</translation>
    </message>
    <message>
        <source>Not checked: whether the destination is itself a DLQ.</source>
        <translation>Nicht geprüft: ob das Ziel selbst eine DLQ ist.</translation>
    </message>
    <message>
        <source>Not checked: the permission to send. Without it, the messages stay in the DLQ.</source>
        <translation>Nicht geprüft: die Berechtigung zum Senden. Ohne sie bleiben die Nachrichten in der DLQ.</translation>
    </message>
    <message>
        <source>Not checked: whether a server-side redrive of this DLQ is running.</source>
        <translation>Nicht geprüft: ob ein serverseitiger Redrive dieser DLQ läuft.</translation>
    </message>
    <message numerus="yes">
        <source>The queue&apos;s JSON Schema rejects %Ln payload(s).</source>
        <translation>
            <numerusform>Das JSON-Schema der Queue lehnt %Ln Payload ab.</numerusform>
            <numerusform>Das JSON-Schema der Queue lehnt %Ln Payloads ab.</numerusform>
        </translation>
    </message>
    <message>
        <source>Repair them, or leave them out.</source>
        <translation>Reparieren Sie sie, oder lassen Sie sie aus.</translation>
    </message>
    <message numerus="yes">
        <source>Not checked: %Ln payload(s) against the queue&apos;s JSON Schema. The payload or the schema cannot be read as JSON.</source>
        <translation>
            <numerusform>Nicht geprüft: %Ln Payload gegen das JSON-Schema der Queue. Payload oder Schema ist nicht als JSON lesbar.</numerusform>
            <numerusform>Nicht geprüft: %Ln Payloads gegen das JSON-Schema der Queue. Payload oder Schema ist nicht als JSON lesbar.</numerusform>
        </translation>
    </message>
    <message>
        <source>If each needs its own, look the values up in a CSV file.</source>
        <translation>Braucht jede einen eigenen, schlagen Sie die Werte in einer CSV-Datei nach.</translation>
    </message>
    <message numerus="yes">
        <source>Republishing drops fields of %Ln message(s) that this version does not recognise: %1.</source>
        <translation>
            <numerusform>Beim Neuveröffentlichen von %Ln Nachricht gehen Felder verloren, die diese Version nicht kennt: %1.</numerusform>
            <numerusform>Beim Neuveröffentlichen von %Ln Nachrichten gehen Felder verloren, die diese Version nicht kennt: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>A replay keeps these fields.</source>
        <translation>Ein Replay behält diese Felder.</translation>
    </message>
    <message numerus="yes">
        <source>The broker may have rounded long numbers in %Ln message(s).</source>
        <translation>
            <numerusform>Der Broker hat in %Ln Nachricht möglicherweise lange Zahlen gerundet.</numerusform>
            <numerusform>Der Broker hat in %Ln Nachrichten möglicherweise lange Zahlen gerundet.</numerusform>
        </translation>
    </message>
    <message>
        <source>If exact values matter, check them with the producer.</source>
        <translation>Wenn exakte Werte wichtig sind, prüfen Sie sie beim Producer.</translation>
    </message>
    <message>
        <source>The broker reprints JSON: keys are sorted, and decimals keep about 15 digits.</source>
        <translation>Der Broker schreibt JSON neu: Schlüssel werden sortiert, Dezimalzahlen behalten etwa 15 Stellen.</translation>
    </message>
    <message>
        <source>The failure mapping finds no %1 in any message, so the copies have none.</source>
        <translation>Die Fehlerzuordnung findet %1 in keiner Nachricht. In den Kopien fehlt dies daher.</translation>
    </message>
    <message>
        <source>Correct the connection&apos;s failure mapping.</source>
        <translation>Korrigieren Sie die Fehlerzuordnung der Verbindung.</translation>
    </message>
    <message>
        <source>Keeps this retry state, which may stop retries or hide the next error: %1.</source>
        <translation>Behält diesen Wiederholungsstatus, der Wiederholungen verhindern oder den nächsten Fehler verdecken kann: %1.</translation>
    </message>
    <message>
        <source>Resets this retry state: %1.</source>
        <translation>Setzt diesen Wiederholungsstatus zurück: %1.</translation>
    </message>
    <message numerus="yes">
        <source>Unwraps %Ln failure record(s): only the original message is sent.</source>
        <translation>
            <numerusform>Entpackt %Ln Fehlerbericht: Nur die ursprüngliche Nachricht wird gesendet.</numerusform>
            <numerusform>Entpackt %Ln Fehlerberichte: Nur die ursprünglichen Nachrichten werden gesendet.</numerusform>
        </translation>
    </message>
    <message>
        <source>Removes these error and retry headers: %1.</source>
        <translation>Entfernt diese Fehler- und Retry-Header: %1.</translation>
    </message>
    <message numerus="yes">
        <source>The payloads of %Ln message(s) were encrypted at rest and are sent as plaintext.</source>
        <translation>
            <numerusform>Die Payload von %Ln Nachricht war verschlüsselt gespeichert und wird im Klartext gesendet.</numerusform>
            <numerusform>Die Payloads von %Ln Nachrichten waren verschlüsselt gespeichert und werden im Klartext gesendet.</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a destination that encrypts, or turn its encryption on.</source>
        <translation>Wählen Sie ein Ziel, das verschlüsselt, oder schalten Sie seine Verschlüsselung ein.</translation>
    </message>
    <message>
        <source>Encrypted payloads are sent as plain text. Anyone who can read the destination can read them.</source>
        <translation>Verschlüsselte Payloads werden im Klartext gesendet. Wer das Ziel lesen darf, kann sie lesen.</translation>
    </message>
    <message>
        <source>Turn plain text off to encrypt them again.</source>
        <translation>Schalten Sie den Klartext aus, um sie wieder zu verschlüsseln.</translation>
    </message>
    <message>
        <source>These messages differ in what is encrypted. A value for a field that is missing or not encrypted is sent as plain text.</source>
        <translation>Diese Nachrichten sind unterschiedlich verschlüsselt. Ein Wert für ein fehlendes oder unverschlüsseltes Feld wird im Klartext gesendet.</translation>
    </message>
    <message>
        <source>Repair each kind of message separately.</source>
        <translation>Reparieren Sie jede Art von Nachricht getrennt.</translation>
    </message>
    <message>
        <source>The broker has not decrypted the payload and sends the encrypted envelope unchanged. If the broker&apos;s key does not match, consumers receive the envelope, and an encrypting queue encrypts it a second time.</source>
        <translation>Der Broker hat die Payload nicht entschlüsselt und sendet den verschlüsselten Umschlag unverändert. Passt sein Schlüssel nicht, erhalten Consumer den Umschlag, und eine verschlüsselnde Queue verschlüsselt ihn ein zweites Mal.</translation>
    </message>
    <message>
        <source>Republish with your key instead.</source>
        <translation>Veröffentlichen Sie stattdessen mit Ihrem Schlüssel neu.</translation>
    </message>
    <message>
        <source>Edited payloads are encrypted again with their key or codec, which may also set headers.</source>
        <translation>Bearbeitete Payloads werden mit ihrem Schlüssel oder Codec neu verschlüsselt, der dabei auch Header setzen kann.</translation>
    </message>
    <message numerus="yes">
        <source>Consumer groups of the DLQ have read %Ln of these record(s): %1. They may only have logged them, or may have processed them.</source>
        <translation>
            <numerusform>Consumer-Gruppen der DLQ haben %Ln dieser Records gelesen: %1. Sie haben ihn möglicherweise nur protokolliert, vielleicht aber auch verarbeitet.</numerusform>
            <numerusform>Consumer-Gruppen der DLQ haben %Ln dieser Records gelesen: %1. Sie haben sie möglicherweise nur protokolliert, vielleicht aber auch verarbeitet.</numerusform>
        </translation>
    </message>
    <message>
        <source>Ask their owners, and leave the records out if they were processed.</source>
        <translation>Fragen Sie die Verantwortlichen, und lassen Sie die Records aus, wenn sie verarbeitet wurden.</translation>
    </message>
    <message>
        <source>If the response is lost, retrying may create a duplicate.</source>
        <translation>Geht die Antwort verloren, kann eine Wiederholung ein Duplikat erzeugen.</translation>
    </message>
    <message numerus="yes">
        <source>Cause still occurring: %Ln unchanged message(s) may fail again.</source>
        <translation>
            <numerusform>Ursache tritt noch auf: %Ln unveränderte Nachricht kann erneut fehlschlagen.</numerusform>
            <numerusform>Ursache tritt noch auf: %Ln unveränderte Nachrichten können erneut fehlschlagen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Fix the cause first, or try a few messages as a canary.</source>
        <translation>Beheben Sie zuerst die Ursache, oder testen Sie einige Nachrichten als Canary.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) already failed after three or more redrives.</source>
        <translation>
            <numerusform>%Ln Nachricht ist bereits nach drei oder mehr Redrives fehlgeschlagen.</numerusform>
            <numerusform>%Ln Nachrichten sind bereits nach drei oder mehr Redrives fehlgeschlagen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Fix the cause first, or confirm that you want to redrive again.</source>
        <translation>Beheben Sie zuerst die Ursache, oder bestätigen Sie das erneute Senden.</translation>
    </message>
    <message>
        <source>A message that fails again in “%1” may reach no DLQ.</source>
        <translation>Eine Nachricht, die in „%1“ erneut fehlschlägt, erreicht möglicherweise keine DLQ.</translation>
    </message>
    <message>
        <source>Give the queue a DLQ first.</source>
        <translation>Geben Sie der Queue zuerst eine DLQ.</translation>
    </message>
    <message numerus="yes">
        <source>Sends %Ln message(s) twice: a duplicate or a failed copy is selected too.</source>
        <translation>
            <numerusform>Sendet %Ln Nachricht doppelt: Ein Duplikat oder eine fehlgeschlagene Kopie ist ebenfalls ausgewählt.</numerusform>
            <numerusform>Sendet %Ln Nachrichten doppelt: Ein Duplikat oder eine fehlgeschlagene Kopie ist ebenfalls ausgewählt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Compare them, and leave one of each pair out.</source>
        <translation>Vergleichen Sie sie, und lassen Sie von jedem Paar eine aus.</translation>
    </message>
    <message>
        <source>Identical messages were sent or deleted before. If the broker has crashed since, these may be the same ones.</source>
        <translation>Identische Nachrichten wurden bereits gesendet oder gelöscht. Falls der Broker seitdem abgestürzt ist, können es dieselben sein.</translation>
    </message>
    <message>
        <source>Check with the consumer how many it has received.</source>
        <translation>Prüfen Sie beim Consumer, wie viele er erhalten hat.</translation>
    </message>
    <message numerus="yes">
        <source>The change has no effect on %Ln message(s).</source>
        <translation>
            <numerusform>Die Änderung hat auf %Ln Nachricht keine Wirkung.</numerusform>
            <numerusform>Die Änderung hat auf %Ln Nachrichten keine Wirkung.</numerusform>
        </translation>
    </message>
    <message>
        <source>Correct the change, or leave them out.</source>
        <translation>Korrigieren Sie die Änderung, oder lassen Sie die Nachrichten aus.</translation>
    </message>
    <message>
        <source>The change applies to the envelope, not to the message inside it.</source>
        <translation>Die Änderung gilt für den Umschlag, nicht für die Nachricht darin.</translation>
    </message>
    <message>
        <source>To change the message, edit it in the decoded view, or list decoders in a change file.</source>
        <translation>Um die Nachricht zu ändern, bearbeiten Sie sie in der dekodierten Ansicht oder geben Sie Decoder in einer Änderungsdatei an.</translation>
    </message>
    <message numerus="yes">
        <source>Consumer group “%1” conflates: it receives only the newest message of a partition. %Ln redriven message(s) can hide a newer message, or each other.</source>
        <translation>
            <numerusform>Die Consumer-Gruppe „%1“ fasst zusammen: Sie erhält nur die neueste Nachricht einer Partition. %Ln zurückgeführte Nachricht kann eine neuere Nachricht verdecken.</numerusform>
            <numerusform>Die Consumer-Gruppe „%1“ fasst zusammen: Sie erhält nur die neueste Nachricht einer Partition. %Ln zurückgeführte Nachrichten können eine neuere Nachricht oder einander verdecken.</numerusform>
        </translation>
    </message>
    <message>
        <source>Let the group catch up, and redrive only what is still the latest state of its partition.</source>
        <translation>Lassen Sie die Gruppe aufholen, und führen Sie nur zurück, was noch der neueste Stand seiner Partition ist.</translation>
    </message>
    <message numerus="yes">
        <source>Consumer group “%1”, in which %Ln message(s) failed, no longer reads “%2”. If it subscribes again to new messages only, it never receives the copies.</source>
        <translation>
            <numerusform>Die Consumer-Gruppe „%1“, in der %Ln Nachricht fehlschlug, liest „%2“ nicht mehr. Abonniert sie später nur neue Nachrichten, erhält sie die Kopie nie.</numerusform>
            <numerusform>Die Consumer-Gruppe „%1“, in der %Ln Nachrichten fehlschlugen, liest „%2“ nicht mehr. Abonniert sie später nur neue Nachrichten, erhält sie die Kopien nie.</numerusform>
        </translation>
    </message>
    <message>
        <source>Start its consumer first.</source>
        <translation>Starten Sie zuerst ihren Consumer.</translation>
    </message>
    <message>
        <source>Not checked: which consumer groups read “%1”. Each of them gets the copy.</source>
        <translation>Nicht geprüft: welche Consumer-Gruppen „%1“ lesen. Jede davon erhält die Kopie.</translation>
    </message>
    <message>
        <source>The copy does not have the original&apos;s trace ID.</source>
        <translation>Die Kopie hat nicht die Trace-ID des Originals.</translation>
    </message>
    <message>
        <source>The copy does not name the original&apos;s producer.</source>
        <translation>Die Kopie nennt den Producer des Originals nicht.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) will be lost on arrival: older than the destination&apos;s retention period.</source>
        <translation>
            <numerusform>%Ln Nachricht geht beim Eintreffen verloren: älter als die Aufbewahrungsfrist des Ziels.</numerusform>
            <numerusform>%Ln Nachrichten gehen beim Eintreffen verloren: älter als die Aufbewahrungsfrist des Ziels.</numerusform>
        </translation>
    </message>
    <message>
        <source>Export first, or republish instead.</source>
        <translation>Zuerst exportieren oder stattdessen neu veröffentlichen.</translation>
    </message>
    <message numerus="yes">
        <source>Expiry could not be checked for %Ln message(s).</source>
        <translation>
            <numerusform>Der Ablauf konnte für %Ln Nachricht nicht geprüft werden.</numerusform>
            <numerusform>Der Ablauf konnte für %Ln Nachrichten nicht geprüft werden.</numerusform>
        </translation>
    </message>
    <message>
        <source>Messages older than the destination&apos;s retention period are lost on arrival. They were not all counted.</source>
        <translation>Nachrichten, die älter als die Aufbewahrungsfrist des Ziels sind, gehen beim Eintreffen verloren. Sie wurden nicht alle gezählt.</translation>
    </message>
    <message>
        <source>The redrive cannot be started on this connection.</source>
        <translation>Der Redrive lässt sich über diese Verbindung nicht starten.</translation>
    </message>
    <message>
        <source>Use a connection that may write, or unlock this one.</source>
        <translation>Verwenden Sie eine Verbindung, die schreiben darf, oder entsperren Sie diese.</translation>
    </message>
    <message>
        <source>All messages are sent unchanged. The journal has no entry per message, and the trash keeps no copy.</source>
        <translation>Alle Nachrichten werden unverändert gesendet. Das Journal erhält keinen Eintrag je Nachricht, und der Papierkorb behält keine Kopie.</translation>
    </message>
    <message>
        <source>Could not check that the destination exists.</source>
        <translation>Ob das Ziel existiert, konnte nicht geprüft werden.</translation>
    </message>
    <message>
        <source>Could not list the redrives of this DLQ, so progress may not be available.</source>
        <translation>Die Redrives dieser DLQ konnten nicht aufgelistet werden. Der Fortschritt ist daher möglicherweise nicht verfügbar.</translation>
    </message>
    <message>
        <source>Sets these headers: %1.</source>
        <translation>Setzt diese Header: %1.</translation>
    </message>
    <message numerus="yes">
        <source>“%1” has a newer record with the key of %Ln message(s). The old value would arrive after the new one.</source>
        <translation>
            <numerusform>„%1“ hat einen neueren Record mit dem Schlüssel von %Ln Nachricht. Der alte Wert käme nach dem neuen an.</numerusform>
            <numerusform>„%1“ hat einen neueren Record mit dem Schlüssel von %Ln Nachrichten. Der alte Wert käme nach dem neuen an.</numerusform>
        </translation>
    </message>
    <message>
        <source>Leave them out, and discard those that are out of date.</source>
        <translation>Lassen Sie sie aus, und verwerfen Sie die veralteten.</translation>
    </message>
    <message>
        <source>Not checked: whether “%1” has newer records with the same keys. It could not be read, or has too many new records.</source>
        <translation>Nicht geprüft: ob „%1“ neuere Records mit denselben Schlüsseln hat. Das Topic ließ sich nicht lesen oder hat zu viele neue Records.</translation>
    </message>
    <message>
        <source>“%1” is compacted. Each copy replaces the latest value of its key, which may be newer.</source>
        <translation>„%1“ wird kompaktiert. Jede Kopie ersetzt den letzten Wert ihres Schlüssels, der neuer sein kann.</translation>
    </message>
    <message>
        <source>Check that the keys have no newer values.</source>
        <translation>Prüfen Sie, dass die Schlüssel keine neueren Werte haben.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) with a null value will delete the key from “%1”.</source>
        <translation>
            <numerusform>%Ln Record mit Nullwert löscht den Schlüssel aus „%1“.</numerusform>
            <numerusform>%Ln Records mit Nullwert löschen den Schlüssel aus „%1“.</numerusform>
        </translation>
    </message>
    <message>
        <source>Leave them out if the keys are still in use.</source>
        <translation>Lassen Sie sie aus, wenn die Schlüssel noch verwendet werden.</translation>
    </message>
    <message numerus="yes">
        <source>Partitions %Ln record(s) in “%1” by key, with %2.</source>
        <translation>
            <numerusform>Partitioniert %Ln Record in „%1“ nach Schlüssel, mit %2.</numerusform>
            <numerusform>Partitioniert %Ln Records in „%1“ nach Schlüssel, mit %2.</numerusform>
        </translation>
    </message>
    <message>
        <source>Set the producers&apos; partitioner in the connection&apos;s options, or name the header with the original partition in its failure mapping.</source>
        <translation>Stellen Sie den Partitionierer der Producer in den Optionen der Verbindung ein, oder nennen Sie in ihrer Fehlerzuordnung den Header mit der ursprünglichen Partition.</translation>
    </message>
    <message numerus="yes">
        <source>Sends %Ln record(s) without a key to any partition of “%1”.</source>
        <translation>
            <numerusform>Sendet %Ln Record ohne Schlüssel an eine beliebige Partition von „%1“.</numerusform>
            <numerusform>Sendet %Ln Records ohne Schlüssel an eine beliebige Partition von „%1“.</numerusform>
        </translation>
    </message>
    <message>
        <source>The headers name “%1” as the source, but the records may have failed in “%2”.</source>
        <translation>Die Header nennen „%1“ als Quelle, aber die Records sind möglicherweise in „%2“ fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Check the destination.</source>
        <translation>Prüfen Sie das Ziel.</translation>
    </message>
    <message>
        <source>Check the destination, and start its consumer first.</source>
        <translation>Prüfen Sie das Ziel, und starten Sie zuerst seinen Consumer.</translation>
    </message>
    <message>
        <source>Not checked: the size limit, retention and compaction of “%1”.</source>
        <translation>Nicht geprüft: Größenlimit, Aufbewahrungsdauer und Kompaktierung von „%1“.</translation>
    </message>
    <message numerus="yes">
        <source>Adds %Ln new open record(s) to the dead-letter topic “%1”.</source>
        <translation>
            <numerusform>Fügt dem Dead-Letter-Topic „%1“ %Ln neuen offenen Record hinzu.</numerusform>
            <numerusform>Fügt dem Dead-Letter-Topic „%1“ %Ln neue offene Records hinzu.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Kafka headers have no types. The typed headers and properties of %Ln message(s) become plain headers.</source>
        <translation>
            <numerusform>Kafka-Header haben keine Typen. Die typisierten Header und Eigenschaften von %Ln Nachricht werden zu einfachen Headern.</numerusform>
            <numerusform>Kafka-Header haben keine Typen. Die typisierten Header und Eigenschaften von %Ln Nachrichten werden zu einfachen Headern.</numerusform>
        </translation>
    </message>
    <message>
        <source>Check that the consumer can read them as bytes.</source>
        <translation>Prüfen Sie, ob der Consumer sie als Bytes lesen kann.</translation>
    </message>
    <message>
        <source>“%1” uses LogAppendTime, so the broker replaces kept timestamps.</source>
        <translation>„%1“ verwendet LogAppendTime, daher ersetzt der Broker beibehaltene Zeitstempel.</translation>
    </message>
    <message>
        <source>If consumers need the original time, add it as a header, and stop keeping timestamps.</source>
        <translation>Brauchen Consumer die ursprüngliche Zeit, fügen Sie sie als Header hinzu, und behalten Sie die Zeitstempel nicht mehr bei.</translation>
    </message>
    <message numerus="yes">
        <source>The kept timestamp of %Ln record(s) is older than the retention of “%1”. The broker may delete the copy before it is consumed.</source>
        <translation>
            <numerusform>Der beibehaltene Zeitstempel von %Ln Record ist älter als die Aufbewahrungsdauer von „%1“. Der Broker kann die Kopie löschen, bevor sie konsumiert wird.</numerusform>
            <numerusform>Der beibehaltene Zeitstempel von %Ln Records ist älter als die Aufbewahrungsdauer von „%1“. Der Broker kann die Kopie löschen, bevor sie konsumiert wird.</numerusform>
        </translation>
    </message>
    <message>
        <source>Stop keeping timestamps.</source>
        <translation>Behalten Sie die Zeitstempel nicht mehr bei.</translation>
    </message>
    <message numerus="yes">
        <source>Compresses %Ln record(s) to fit the size limit of “%1”.</source>
        <translation>
            <numerusform>Komprimiert %Ln Record, damit er das Größenlimit von „%1“ einhält.</numerusform>
            <numerusform>Komprimiert %Ln Records, damit sie das Größenlimit von „%1“ einhalten.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The shared ledger shows an earlier redrive of %Ln message(s) from another dead letter. Consumers get a duplicate.</source>
        <translation>
            <numerusform>Laut gemeinsamem Ledger wurde %Ln Nachricht bereits aus einem anderen Dead Letter erneut gesendet. Consumer erhalten ein Duplikat.</numerusform>
            <numerusform>Laut gemeinsamem Ledger wurden %Ln Nachrichten bereits aus einem anderen Dead Letter erneut gesendet. Consumer erhalten Duplikate.</numerusform>
        </translation>
    </message>
    <message>
        <source>Leave them out, and discard them.</source>
        <translation>Lassen Sie sie aus, und verwerfen Sie sie.</translation>
    </message>
    <message numerus="yes">
        <source>Skips %Ln message(s) handled since the list was read.</source>
        <translation>
            <numerusform>Überspringt %Ln Nachricht, die seit dem Lesen der Liste erledigt wurde.</numerusform>
            <numerusform>Überspringt %Ln Nachrichten, die seit dem Lesen der Liste erledigt wurden.</numerusform>
        </translation>
    </message>
    <message>
        <source>Someone else is working on this DLQ. Agree who will continue.</source>
        <translation>Jemand anderes arbeitet an dieser DLQ. Sprechen Sie ab, wer weitermacht.</translation>
    </message>
    <message>
        <source>The shared ledger does not record this.</source>
        <translation>Das gemeinsame Ledger erfasst dies nicht.</translation>
    </message>
    <message>
        <source>Discard any open originals, or a colleague may send them again.</source>
        <translation>Verwerfen Sie offene Originale, sonst könnten andere sie erneut senden.</translation>
    </message>
    <message>
        <source>Not checked: whether a colleague has redriven these messages for another consumer group.</source>
        <translation>Nicht geprüft: ob jemand diese Nachrichten bereits für eine andere Consumer-Gruppe erneut gesendet hat.</translation>
    </message>
    <message>
        <source>Handled marks are on this computer only. Set a ledger topic to share them.</source>
        <translation>Erledigt-Markierungen gibt es nur auf diesem Computer. Legen Sie zum Teilen ein Ledger-Topic fest.</translation>
    </message>
    <message>
        <source>Kafka cannot delete single records. They stay in “%1” until retention removes them, and other consumers still see them.</source>
        <translation>Kafka kann keine einzelnen Records löschen. Sie bleiben bis zum Ende der Aufbewahrungsdauer in „%1“ und sind für andere Consumer weiter sichtbar.</translation>
    </message>
    <message>
        <source>“%1” reads from other queues and accepts no messages. Its sources are: %2.</source>
        <translation>„%1“ liest aus anderen Queues und nimmt keine Nachrichten an. Die Quellen sind: %2.</translation>
    </message>
    <message>
        <source>Choose its source as the destination. All consumers of the source then receive the copy.</source>
        <translation>Wählen Sie die Quelle als Ziel. Alle Consumer der Quelle erhalten dann die Kopie.</translation>
    </message>
    <message>
        <source>“%1” receives only messages where %2. A copy that no longer matches will not reach it.</source>
        <translation>„%1“ erhält nur Nachrichten mit %2. Eine Kopie, die das nicht mehr erfüllt, kommt dort nicht an.</translation>
    </message>
    <message>
        <source>Check that the copies still match.</source>
        <translation>Prüfen Sie, ob die Kopien die Bedingung noch erfüllen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln payload(s) may be JSON that the broker could not parse and listed as a string. Republishing sends the string.</source>
        <translation>
            <numerusform>%Ln Payload ist möglicherweise JSON, das der Broker nicht lesen konnte und als Zeichenkette auflistet. Neuveröffentlichen sendet die Zeichenkette.</numerusform>
            <numerusform>%Ln Payloads sind möglicherweise JSON, das der Broker nicht lesen konnte und als Zeichenkette auflistet. Neuveröffentlichen sendet die Zeichenkette.</numerusform>
        </translation>
    </message>
    <message>
        <source>A replay keeps the original.</source>
        <translation>Ein Replay behält das Original.</translation>
    </message>
    <message>
        <source>Not checked: whether the destination reads from other queues or has filtered consumer groups.</source>
        <translation>Nicht geprüft: ob das Ziel aus anderen Queues liest oder gefilterte Consumer-Gruppen hat.</translation>
    </message>
    <message numerus="yes">
        <source>Replaces the routing key “%1” with “%2” in %Ln message(s).</source>
        <translation>
            <numerusform>Ersetzt in %Ln Nachricht den Routing-Key „%1“ durch „%2“.</numerusform>
            <numerusform>Ersetzt in %Ln Nachrichten den Routing-Key „%1“ durch „%2“.</numerusform>
        </translation>
    </message>
    <message>
        <source>If the consumer depends on the key, choose the exchange and routing key yourself.</source>
        <translation>Wenn der Consumer den Key braucht, wählen Sie Exchange und Routing-Key selbst.</translation>
    </message>
    <message>
        <source>A retry or delay queue may have replaced the routing key, so the original one is uncertain.</source>
        <translation>Eine Retry- oder Delay-Queue kann den Routing-Key ersetzt haben, daher ist der ursprüngliche unsicher.</translation>
    </message>
    <message>
        <source>If the consumer depends on it, enter it.</source>
        <translation>Geben Sie ihn ein, wenn der Consumer ihn braucht.</translation>
    </message>
    <message>
        <source>These queues also get a copy: %1.</source>
        <translation>Auch diese Queues erhalten eine Kopie: %1.</translation>
    </message>
    <message>
        <source>Leave the exchange and routing key empty to reach only the destination.</source>
        <translation>Lassen Sie Exchange und Routing-Key leer, um nur das Ziel zu erreichen.</translation>
    </message>
    <message>
        <source>This user may not write to “%1” with some of the routing keys. Those messages get another exchange and key, or are refused.</source>
        <translation>Dieser Benutzer darf mit einigen der Routing-Keys nicht in „%1“ schreiben. Diese Nachrichten erhalten einen anderen Exchange und Key oder werden abgelehnt.</translation>
    </message>
    <message>
        <source>Ask for the topic permission to write with these keys.</source>
        <translation>Bitten Sie um die Topic-Berechtigung, mit diesen Keys zu schreiben.</translation>
    </message>
    <message numerus="yes">
        <source>Publishes %Ln message(s) through “%1” with routing keys such as “%2”.</source>
        <translation>
            <numerusform>Veröffentlicht %Ln Nachricht über „%1“ mit dem Routing-Key „%2“.</numerusform>
            <numerusform>Veröffentlicht %Ln Nachrichten über „%1“ mit Routing-Keys wie „%2“.</numerusform>
        </translation>
    </message>
    <message>
        <source>This user may not write to amq.default. Publishes through “%1”, with a key that routes only to “%2”.</source>
        <translation>Dieser Benutzer darf nicht auf amq.default schreiben. Sendet über „%1“ mit einem Key, der nur zu „%2“ routet.</translation>
    </message>
    <message>
        <source>Publishes with the original exchange and routing key.</source>
        <translation>Veröffentlicht mit dem ursprünglichen Exchange und Routing-Key.</translation>
    </message>
    <message>
        <source>Publishes through the default exchange: only the destination gets a copy, with its name as the routing key.</source>
        <translation>Sendet über den Default-Exchange: Nur das Ziel erhält eine Kopie, mit seinem Namen als Routing-Key.</translation>
    </message>
    <message>
        <source>Adds the original routing key as BCC and x-dlo-routing-key, so that a message that fails again returns to the DLQ.</source>
        <translation>Fügt den ursprünglichen Routing-Key als BCC und x-dlo-routing-key hinzu, damit eine erneut fehlschlagende Nachricht wieder in die DLQ gelangt.</translation>
    </message>
    <message>
        <source>Sets the headers x-dlo-original-exchange and x-dlo-original-routing-key.</source>
        <translation>Setzt die Header x-dlo-original-exchange und x-dlo-original-routing-key.</translation>
    </message>
    <message>
        <source>Not checked: which queues the chosen exchange and routing key reach.</source>
        <translation>Nicht geprüft: welche Queues der gewählte Exchange und Routing-Key erreichen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) will be lost if they fail again in “%1”.</source>
        <translation>
            <numerusform>%Ln Nachricht geht verloren, wenn sie in „%1“ erneut fehlschlägt.</numerusform>
            <numerusform>%Ln Nachrichten gehen verloren, wenn sie in „%1“ erneut fehlschlagen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Give the queue a dead-letter exchange that routes these messages to a DLQ.</source>
        <translation>Geben Sie der Queue einen Dead-Letter-Exchange, der diese Nachrichten in eine DLQ leitet.</translation>
    </message>
    <message numerus="yes">
        <source>If they fail again in “%1”, %Ln message(s) take another path than the first time.</source>
        <translation>
            <numerusform>Bei einem erneuten Fehler in „%1“ nimmt %Ln Nachricht einen anderen Weg als beim ersten Mal.</numerusform>
            <numerusform>Bei einem erneuten Fehler in „%1“ nehmen %Ln Nachrichten einen anderen Weg als beim ersten Mal.</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose the original exchange and routing key, or set a dead-letter routing key on the queue.</source>
        <translation>Wählen Sie den ursprünglichen Exchange und Routing-Key, oder setzen Sie an der Queue einen Dead-Letter-Routing-Key.</translation>
    </message>
    <message>
        <source>Not checked: whether a message that fails again in “%1” returns to a DLQ.</source>
        <translation>Nicht geprüft: ob eine Nachricht, die in „%1“ erneut fehlschlägt, wieder in eine DLQ gelangt.</translation>
    </message>
    <message>
        <source>The broker has a memory or disk alarm. Nothing can be published until it clears.</source>
        <translation>Der Broker meldet einen Speicher- oder Festplattenalarm. Bis zu dessen Ende kann nichts gesendet werden.</translation>
    </message>
    <message>
        <source>Wait until it has cleared.</source>
        <translation>Warten Sie, bis der Alarm aufgehoben ist.</translation>
    </message>
    <message numerus="yes">
        <source>“%1” has room for %2 of %Ln message(s). Publishing stops when it is full.</source>
        <translation>
            <numerusform>„%1“ hat Platz für %2 von %Ln Nachricht. Ist die Queue voll, wird das Senden angehalten.</numerusform>
            <numerusform>„%1“ hat Platz für %2 von %Ln Nachrichten. Ist die Queue voll, wird das Senden angehalten.</numerusform>
        </translation>
    </message>
    <message>
        <source>Limit the rate to what its consumers process, or raise its length limit.</source>
        <translation>Begrenzen Sie die Rate auf das, was ihre Consumer verarbeiten, oder erhöhen Sie ihr Längenlimit.</translation>
    </message>
    <message>
        <source>“%1” has a length limit. Publishing stops if it becomes full.</source>
        <translation>„%1“ hat ein Längenlimit. Ist die Queue voll, wird das Senden angehalten.</translation>
    </message>
    <message>
        <source>Not checked: whether the broker has a memory or disk alarm.</source>
        <translation>Nicht geprüft: ob der Broker einen Speicher- oder Festplattenalarm meldet.</translation>
    </message>
    <message>
        <source>Not checked: whether “%1” has a length limit. A full queue may drop its oldest messages.</source>
        <translation>Nicht geprüft: ob „%1“ ein Längenlimit hat. Eine volle Queue kann ihre ältesten Nachrichten verwerfen.</translation>
    </message>
    <message numerus="yes">
        <source>Not checked: whether the server accepts %Ln message(s) over its default limit of 16 MiB.</source>
        <translation>
            <numerusform>Nicht geprüft: ob der Server %Ln Nachricht über seinem Standardlimit von 16 MiB annimmt.</numerusform>
            <numerusform>Nicht geprüft: ob der Server %Ln Nachrichten über seinem Standardlimit von 16 MiB annimmt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Moves the user_id of %Ln message(s) to the header x-dlo-user-id, because RabbitMQ refuses another user&apos;s ID.</source>
        <translation>
            <numerusform>Verschiebt die user_id von %Ln Nachricht in den Header x-dlo-user-id, weil RabbitMQ die ID eines anderen Benutzers ablehnt.</numerusform>
            <numerusform>Verschiebt die user_id von %Ln Nachrichten in den Header x-dlo-user-id, weil RabbitMQ die ID eines anderen Benutzers ablehnt.</numerusform>
        </translation>
    </message>
    <message>
        <source>If the consumer checks it, connect as that user.</source>
        <translation>Wenn der Consumer sie prüft, verbinden Sie sich als dieser Benutzer.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) will expire if not consumed in time: the expiration property is set.</source>
        <translation>
            <numerusform>%Ln Nachricht verfällt ohne rechtzeitigen Abruf: Die Eigenschaft expiration ist gesetzt.</numerusform>
            <numerusform>%Ln Nachrichten verfallen ohne rechtzeitigen Abruf: Die Eigenschaft expiration ist gesetzt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Make sure that the consumer is running, or remove the property in the editor.</source>
        <translation>Stellen Sie sicher, dass der Consumer läuft, oder entfernen Sie die Eigenschaft im Editor.</translation>
    </message>
    <message numerus="yes">
        <source>Workers will discard %Ln task(s): the expires header or max_age option has run out.</source>
        <translation>
            <numerusform>Worker verwerfen %Ln Task: Der Header expires oder die Option max_age ist abgelaufen.</numerusform>
            <numerusform>Worker verwerfen %Ln Tasks: Der Header expires oder die Option max_age ist abgelaufen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Change it in the editor, or leave them out.</source>
        <translation>Ändern Sie den Wert im Editor, oder lassen Sie die Nachrichten aus.</translation>
    </message>
    <message>
        <source>AMQP 1.0 is in use. The copy of a message that was published with it loses fields such as subject, to and group-sequence, and other fields change their type.</source>
        <translation>AMQP 1.0 wird verwendet. Die Kopie einer damit veröffentlichten Nachricht verliert Felder wie subject, to und group-sequence, und andere Felder ändern ihren Typ.</translation>
    </message>
    <message>
        <source>If the consumer needs them, move the messages with an AMQP 1.0 client.</source>
        <translation>Wenn der Consumer sie braucht, verschieben Sie die Nachrichten mit einem AMQP-1.0-Client.</translation>
    </message>
    <message numerus="yes">
        <source>Renames CC or BCC in %Ln message(s) to x-dlo-cc or x-dlo-bcc, so that no other queue gets a copy.</source>
        <translation>
            <numerusform>Benennt CC oder BCC in %Ln Nachricht in x-dlo-cc oder x-dlo-bcc um, damit keine andere Queue eine Kopie erhält.</numerusform>
            <numerusform>Benennt CC oder BCC in %Ln Nachrichten in x-dlo-cc oder x-dlo-bcc um, damit keine andere Queue eine Kopie erhält.</numerusform>
        </translation>
    </message>
    <message>
        <source>Removes x-death and the broker&apos;s other dead-letter headers.</source>
        <translation>Entfernt x-death und die übrigen Dead-Letter-Header des Brokers.</translation>
    </message>
    <message>
        <source>Removes x-original-exchange and x-original-routingKey.</source>
        <translation>Entfernt x-original-exchange und x-original-routingKey.</translation>
    </message>
    <message numerus="yes">
        <source>Does not restore the original expiration of %Ln message(s).</source>
        <translation>
            <numerusform>Stellt die ursprüngliche Ablaufzeit von %Ln Nachricht nicht wieder her.</numerusform>
            <numerusform>Stellt die ursprüngliche Ablaufzeit von %Ln Nachrichten nicht wieder her.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The rate limit or canary makes this about %Ln pass(es) over “%1”. Each pause adds one.</source>
        <translation>
            <numerusform>Ratenlimit oder Canary erfordern etwa %Ln Durchlauf durch „%1“. Jede Pause kostet einen weiteren.</numerusform>
            <numerusform>Ratenlimit oder Canary erfordern etwa %Ln Durchläufe durch „%1“. Jede Pause kostet einen weiteren.</numerusform>
        </translation>
    </message>
    <message>
        <source>That uses up the delivery limit of its other messages. Raise the rate, or the DLQ&apos;s delivery limit.</source>
        <translation>Das verbraucht das Zustelllimit der anderen Nachrichten darin. Erhöhen Sie die Rate oder das Zustelllimit der DLQ.</translation>
    </message>
    <message>
        <source>Each pass over “%1” can cost its other messages one delivery (limit: %2). A message on its last delivery is replaced by a copy.</source>
        <translation>Jeder Durchlauf durch „%1“ kann die anderen Nachrichten eine Zustellung kosten (Limit: %2). Bei der letzten Zustellung wird eine Nachricht durch eine Kopie ersetzt.</translation>
    </message>
    <message>
        <source>Other messages in “%1” are held meanwhile, then requeued and marked as redelivered.</source>
        <translation>Andere Nachrichten in „%1“ werden solange gehalten, dann zurückgestellt und als erneut zugestellt markiert.</translation>
    </message>
    <message>
        <source>Not checked: the delivery limit of “%1”. On a quorum queue, each pass can cost the other messages one delivery.</source>
        <translation>Nicht geprüft: das Zustelllimit von „%1“. In einer Quorum-Queue kann jeder Durchlauf die anderen Nachrichten eine Zustellung kosten.</translation>
    </message>
    <message>
        <source>Correct that first, or send without a canary.</source>
        <translation>Beheben Sie das zuerst, oder senden Sie ohne Canary.</translation>
    </message>
    <message>
        <source>No consumer group that this user can see reads “%1”. Share groups cannot be seen.</source>
        <translation>Keine für diesen Benutzer sichtbare Consumer-Gruppe liest „%1“. Share Groups sind nicht sichtbar.</translation>
    </message>
    <message numerus="yes">
        <source>A crash or a lost connection can leave the outcome of up to %Ln message(s) unknown. A lower concurrency leaves fewer.</source>
        <translation>
            <numerusform>Nach einem Absturz oder Verbindungsabbruch kann das Ergebnis von bis zu %Ln Nachricht unbekannt sein. Bei geringerer Parallelität sind es weniger.</numerusform>
            <numerusform>Nach einem Absturz oder Verbindungsabbruch kann das Ergebnis von bis zu %Ln Nachrichten unbekannt sein. Bei geringerer Parallelität sind es weniger.</numerusform>
        </translation>
    </message>
    <message>
        <source>The run may pause after its canary, because %1.</source>
        <translation>Der Lauf pausiert möglicherweise nach dem Canary. Grund: %1.</translation>
    </message>
    <message>
        <source>Only the first %2 messages of “%1” can be reached. The run fails for others.</source>
        <translation>Nur die ersten %2 Nachrichten von „%1“ sind erreichbar. Für andere schlägt der Lauf fehl.</translation>
    </message>
    <message>
        <source>Redrive or delete the older messages first.</source>
        <translation>Führen Sie zuerst die älteren Nachrichten zurück, oder löschen Sie sie.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) have failure data that this mapping would read: %1.</source>
        <translation>
            <numerusform>%Ln Nachricht hat Fehlerdaten, die diese Zuordnung lesen würde: %1.</numerusform>
            <numerusform>%Ln Nachrichten haben Fehlerdaten, die diese Zuordnung lesen würde: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Accept the mapping, and select the messages again.</source>
        <translation>Übernehmen Sie die Zuordnung und wählen Sie die Nachrichten erneut aus.</translation>
    </message>
    <message numerus="yes">
        <source>Sends %Ln message(s) with the original key, which is in a header.</source>
        <translation>
            <numerusform>Sendet %Ln Nachricht mit dem ursprünglichen Schlüssel aus einem Header.</numerusform>
            <numerusform>Sendet %Ln Nachrichten mit dem ursprünglichen Schlüssel aus einem Header.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The framework replaced the key of %Ln message(s) with their partition number.</source>
        <translation>
            <numerusform>Das Framework hat den Schlüssel von %Ln Nachricht durch ihre Partitionsnummer ersetzt.</numerusform>
            <numerusform>Das Framework hat den Schlüssel von %Ln Nachrichten durch ihre Partitionsnummer ersetzt.</numerusform>
        </translation>
    </message>
    <message>
        <source>If consumers need the key, edit each message and set record.key.</source>
        <translation>Wenn Consumer den Schlüssel brauchen, bearbeiten Sie jede Nachricht und setzen Sie record.key.</translation>
    </message>
    <message numerus="yes">
        <source>Laravel also keeps %Ln job(s) in failed_jobs, from where queue:retry would run them again.</source>
        <translation>
            <numerusform>Laravel führt %Ln Job auch in failed_jobs, von wo queue:retry ihn erneut ausführen würde.</numerusform>
            <numerusform>Laravel führt %Ln Jobs auch in failed_jobs, von wo queue:retry sie erneut ausführen würde.</numerusform>
        </translation>
    </message>
    <message>
        <source>After the redrive, remove them there with “php artisan queue:forget UUID”.</source>
        <translation>Entfernen Sie sie dort nach dem Redrive mit „php artisan queue:forget UUID“.</translation>
    </message>
    <message numerus="yes">
        <source>The queue&apos;s messages do not confirm the Base64 padding or alphabet of %Ln edited message(s).</source>
        <translation>
            <numerusform>Die Nachrichten der Queue bestätigen Base64-Padding oder -Alphabet von %Ln bearbeiteten Nachricht nicht.</numerusform>
            <numerusform>Die Nachrichten der Queue bestätigen Base64-Padding oder -Alphabet von %Ln bearbeiteten Nachrichten nicht.</numerusform>
        </translation>
    </message>
    <message>
        <source>Try one message first. A change file can state the style.</source>
        <translation>Probieren Sie zuerst eine Nachricht aus. Eine Änderungsdatei kann die Schreibweise festlegen.</translation>
    </message>
    <message>
        <source>Add the line “reset = NAME” or “strip = NAME” to the connection&apos;s failure mapping.</source>
        <translation>Ergänzen Sie die Fehlerzuordnung der Verbindung um die Zeile „reset = NAME“ oder „strip = NAME“.</translation>
    </message>
    <message>
        <source>A replay keeps the used attempts in %1, so the job may not be run.</source>
        <translation>Ein Replay behält die verbrauchten Versuche in %1, sodass der Job möglicherweise nicht ausgeführt wird.</translation>
    </message>
    <message>
        <source>Republish instead, which resets them.</source>
        <translation>Veröffentlichen Sie stattdessen neu; das setzt sie zurück.</translation>
    </message>
    <message>
        <source>Not checked: whether AMQP 1.0 is in use. The copy of an AMQP 1.0 message loses fields. To see its clients, the user needs the tag “monitoring”, and the server its statistics.</source>
        <translation>Nicht geprüft: ob AMQP 1.0 verwendet wird. Die Kopie einer AMQP-1.0-Nachricht verliert Felder. Um solche Clients zu sehen, braucht der Benutzer das Tag „monitoring“ und der Server seine Statistiken.</translation>
    </message>
    <message numerus="yes">
        <source>Someone else has redriven %Ln message(s) to “%1” at %2.</source>
        <translation>
            <numerusform>Jemand anderes hat %Ln Nachricht bereits nach „%1“ zurückgeführt (%2).</numerusform>
            <numerusform>Jemand anderes hat %Ln Nachrichten bereits nach „%1“ zurückgeführt (%2).</numerusform>
        </translation>
    </message>
    <message>
        <source>Discard them here. They are sent again only if you confirm that you want duplicates.</source>
        <translation>Verwerfen Sie sie hier. Sie werden nur dann erneut gesendet, wenn Sie die Duplikate bestätigen.</translation>
    </message>
    <message>
        <source>Not fully checked: whether someone else has redriven these messages. “%1” could not be read, or only in part.</source>
        <translation>Nicht vollständig geprüft: ob jemand anderes diese Nachrichten bereits zurückgeführt hat. „%1“ konnte nicht oder nur teilweise gelesen werden.</translation>
    </message>
    <message>
        <source>Not checked: the plan does not specify which cluster or account it is for.</source>
        <translation>Nicht geprüft: Der Plan gibt nicht an, für welchen Cluster oder welches Konto er gilt.</translation>
    </message>
    <message>
        <source>Several messages get the same value for %1.</source>
        <translation>Mehrere Nachrichten erhalten denselben Wert für %1.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln unchanged message(s) already failed again after a redrive, within the last hour.</source>
        <translation>
            <numerusform>%Ln unveränderte Nachricht ist in der letzten Stunde nach einem Redrive bereits erneut fehlgeschlagen.</numerusform>
            <numerusform>%Ln unveränderte Nachrichten sind in der letzten Stunde nach einem Redrive bereits erneut fehlgeschlagen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Fix the messages or their consumer, then try one message first.</source>
        <translation>Korrigieren Sie die Nachrichten oder ihren Consumer, und versuchen Sie es dann zuerst mit einer Nachricht.</translation>
    </message>
    <message numerus="yes">
        <source>A redriven message with the same cause as %Ln unchanged message(s) failed again within the last hour.</source>
        <translation>
            <numerusform>Eine Nachricht mit derselben Ursache wie %Ln unveränderte Nachricht ist in der letzten Stunde nach einem Redrive erneut fehlgeschlagen.</numerusform>
            <numerusform>Eine Nachricht mit derselben Ursache wie %Ln unveränderte Nachrichten ist in der letzten Stunde nach einem Redrive erneut fehlgeschlagen.</numerusform>
        </translation>
    </message>
    <message>
        <source>It is not known whether a recent redrive of the same cause has failed again.</source>
        <translation>Es ist nicht bekannt, ob ein kürzlich erfolgter Redrive derselben Ursache erneut fehlgeschlagen ist.</translation>
    </message>
    <message>
        <source>Refresh the list first.</source>
        <translation>Aktualisieren Sie zuerst die Liste.</translation>
    </message>
    <message>
        <source>Verifying the canary can take %1, plus the time for any backlog.</source>
        <translation>Die Prüfung des Canary kann %1 dauern, zuzüglich der Zeit für einen Rückstand.</translation>
    </message>
    <message numerus="yes">
        <source>Consumer group “%1” is blocked in partition “%2”. %Ln redriven message(s) will wait behind the blocking message.</source>
        <translation>
            <numerusform>Die Consumer-Gruppe „%1“ ist in Partition „%2“ blockiert. %Ln erneut gesendete Nachricht wartet hinter der blockierenden Nachricht.</numerusform>
            <numerusform>Die Consumer-Gruppe „%1“ ist in Partition „%2“ blockiert. %Ln erneut gesendete Nachrichten warten hinter der blockierenden Nachricht.</numerusform>
        </translation>
    </message>
    <message>
        <source>Unblock the consumer first. The Consumer groups tab shows the message.</source>
        <translation>Beheben Sie zuerst die Blockade. Der Tab „Consumer-Gruppen“ zeigt die Nachricht.</translation>
    </message>
</context>
<context>
    <name>FixesReader</name>
    <message>
        <source>Expected an object with only “format”, “version” and an array “fixes”.</source>
        <translation>Erwartet wird ein Objekt, das nur „format“, „version“ und ein Array „fixes“ enthält.</translation>
    </message>
    <message>
        <source>Expected a “version” number.</source>
        <translation>Erwartet wird eine Zahl als „version“.</translation>
    </message>
    <message>
        <source>An earlier fix has the same name.</source>
        <translation>Eine frühere Korrektur hat denselben Namen.</translation>
    </message>
    <message>
        <source>A fix must have only “name”, “queue” and “cause” as strings, and “change”.</source>
        <translation>Eine Korrektur besteht nur aus den Zeichenketten „name“, „queue“ und „cause“ sowie „change“.</translation>
    </message>
    <message>
        <source>The change of fix “%1” is invalid.</source>
        <translation>Die Änderung der Korrektur „%1“ ist ungültig.</translation>
    </message>
</context>
<context>
    <name>ImportCollector</name>
    <message>
        <source>This has the ID of the message in line %1, but another payload.</source>
        <translation>Diese Nachricht hat die ID der Nachricht in Zeile %1, aber eine andere Payload.</translation>
    </message>
    <message>
        <source>The file exceeds the limit of %1 messages. Split it into smaller files.</source>
        <translation>Die Datei überschreitet das Limit von %1 Nachrichten. Teilen Sie sie in kleinere Dateien auf.</translation>
    </message>
    <message>
        <source>The headers and other fields exceed the limit of %1. Split the file into smaller ones.</source>
        <translation>Die Header und übrigen Felder überschreiten das Limit von %1. Teilen Sie die Datei in kleinere auf.</translation>
    </message>
    <message>
        <source>Cannot write a temporary file in %1: %2. Set TMPDIR to a folder with more space.</source>
        <translation>In %1 kann keine temporäre Datei geschrieben werden: %2. Setzen Sie TMPDIR auf einen Ordner mit mehr Platz.</translation>
    </message>
    <message>
        <source>Reading was stopped.</source>
        <translation>Das Lesen wurde gestoppt.</translation>
    </message>
    <message>
        <source>The message has %1 in place of a real value.</source>
        <translation>Die Nachricht enthält %1 anstelle eines echten Werts.</translation>
    </message>
</context>
<context>
    <name>ImportFormat</name>
    <message>
        <source>Dead Letter Office export</source>
        <translation>Export von Dead Letter Office</translation>
    </message>
    <message>
        <source>JSON Lines of payloads</source>
        <translation>JSON Lines mit Payloads</translation>
    </message>
    <message>
        <source>JSON array of payloads</source>
        <translation>JSON-Array mit Payloads</translation>
    </message>
</context>
<context>
    <name>Incident</name>
    <message>
        <source>The file is not an incident file.</source>
        <translation>Die Datei ist keine Vorfallsdatei.</translation>
    </message>
    <message>
        <source>The file was written by a newer version of Dead Letter Office.</source>
        <translation>Die Datei stammt von einer neueren Version von Dead Letter Office.</translation>
    </message>
    <message>
        <source>The incident&apos;s field “%1” is invalid or from a newer version.</source>
        <translation>Das Feld „%1“ des Vorfalls ist ungültig oder stammt aus einer neueren Version.</translation>
    </message>
</context>
<context>
    <name>JsonErrorText</name>
    <message>
        <source>empty input is not valid JSON. For an empty value, use null, &quot;&quot; or {}.</source>
        <translation>Eine leere Eingabe ist kein gültiges JSON. Verwenden Sie null, &quot;&quot; oder {} für einen leeren Wert.</translation>
    </message>
    <message>
        <source>unexpected character.</source>
        <translation>Unerwartetes Zeichen.</translation>
    </message>
    <message>
        <source>unexpected end of input. A bracket or value is missing.</source>
        <translation>Unerwartetes Ende der Eingabe. Eine Klammer oder ein Wert fehlt.</translation>
    </message>
    <message>
        <source>invalid number (no leading zeros or +; digits must follow the decimal point).</source>
        <translation>Ungültige Zahl (keine führenden Nullen, kein +; auf den Dezimalpunkt müssen Ziffern folgen).</translation>
    </message>
    <message>
        <source>only true, false and null are allowed without quotes.</source>
        <translation>Nur true, false und null sind ohne Anführungszeichen erlaubt.</translation>
    </message>
    <message>
        <source>invalid escape sequence. Use \\ for a backslash.</source>
        <translation>Ungültige Escape-Sequenz. Verwenden Sie \\ für einen Backslash.</translation>
    </message>
    <message>
        <source>control character (such as a tab or line break) in a string. Use \t or \n.</source>
        <translation>Steuerzeichen (etwa Tabulator oder Zeilenumbruch) in einer Zeichenkette. Verwenden Sie \t oder \n.</translation>
    </message>
    <message>
        <source>invalid UTF-8.</source>
        <translation>Ungültiges UTF-8.</translation>
    </message>
    <message>
        <source>unexpected text after the value.</source>
        <translation>Unerwarteter Text nach dem Wert.</translation>
    </message>
    <message>
        <source>missing comma.</source>
        <translation>Komma fehlt.</translation>
    </message>
    <message>
        <source>missing colon after the key.</source>
        <translation>Doppelpunkt nach dem Schlüssel fehlt.</translation>
    </message>
    <message>
        <source>missing value.</source>
        <translation>Wert fehlt.</translation>
    </message>
    <message>
        <source>trailing comma before the closing bracket.</source>
        <translation>Überzähliges Komma vor der schließenden Klammer.</translation>
    </message>
    <message>
        <source>missing closing quote.</source>
        <translation>Schließendes Anführungszeichen fehlt.</translation>
    </message>
    <message>
        <source>mismatched bracket.</source>
        <translation>Klammer passt nicht zur öffnenden Klammer.</translation>
    </message>
    <message>
        <source>keys must be in double quotes.</source>
        <translation>Schlüssel müssen in doppelten Anführungszeichen stehen.</translation>
    </message>
    <message>
        <source>nested too deeply.</source>
        <translation>Zu tief verschachtelt.</translation>
    </message>
    <message>
        <source>JSON must not start with a byte order mark.</source>
        <translation>JSON darf nicht mit einer Byte Order Mark beginnen.</translation>
    </message>
</context>
<context>
    <name>JsonRecords</name>
    <message>
        <source>Expected a JSON array.</source>
        <translation>Ein JSON-Array wird erwartet.</translation>
    </message>
    <message>
        <source>Expected a value.</source>
        <translation>Ein Wert wird erwartet.</translation>
    </message>
    <message>
        <source>The file ends inside the array.</source>
        <translation>Die Datei endet mitten im Array.</translation>
    </message>
    <message>
        <source>Expected a comma or the end of the array.</source>
        <translation>Ein Komma oder das Ende des Arrays wird erwartet.</translation>
    </message>
</context>
<context>
    <name>KafkaDescriptor</name>
    <message>
        <source>Bootstr&amp;ap servers:</source>
        <translation>Bootstr&amp;ap-Server:</translation>
    </message>
    <message>
        <source>Enter the bootstrap servers.</source>
        <translation>Geben Sie die Bootstrap-Server ein.</translation>
    </message>
    <message>
        <source>Warning: http:// sends the Schema Registry password unencrypted.</source>
        <translation>Achtung: http:// überträgt das Passwort der Schema Registry unverschlüsselt.</translation>
    </message>
    <message>
        <source>None or client certificate</source>
        <translation>Keine oder Client-Zertifikat</translation>
    </message>
    <message>
        <source>MSK IAM: AWS profile or environment</source>
        <translation>MSK IAM: AWS-Profil oder Umgebung</translation>
    </message>
    <message>
        <source>MSK IAM: access key</source>
        <translation>MSK IAM: Zugriffsschlüssel</translation>
    </message>
    <message>
        <source>Secret access &amp;key:</source>
        <translation>G&amp;eheimer Schlüssel:</translation>
    </message>
    <message>
        <source>Access key &amp;ID:</source>
        <translation>Zugriffsschlüssel-&amp;ID:</translation>
    </message>
    <message>
        <source>Enter the access key ID.</source>
        <translation>Geben Sie die Zugriffsschlüssel-ID ein.</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>&amp;Partition:</source>
        <translation>&amp;Partition:</translation>
    </message>
    <message>
        <source>Consumers in the group, on all of its topics</source>
        <translation>Consumer der Gruppe, über alle ihre Topics</translation>
    </message>
    <message>
        <source>SASL &amp;mechanism:</source>
        <translation>SAS&amp;L-Mechanismus:</translation>
    </message>
    <message>
        <source>With OAUTHBEARER, the username and password are the OIDC client ID and secret</source>
        <translation>Bei OAUTHBEARER sind Benutzername und Passwort die OIDC-Client-ID und das Client-Secret</translation>
    </message>
    <message>
        <source>Token &amp;URL:</source>
        <translation>Token-&amp;URL:</translation>
    </message>
    <message>
        <source>Pro&amp;file:</source>
        <translation>Pro&amp;fil:</translation>
    </message>
    <message>
        <source>A profile from this computer&apos;s AWS config and credentials files</source>
        <translation>Ein Profil aus den AWS-Dateien „config“ und „credentials“ dieses Computers</translation>
    </message>
    <message>
        <source>Cluster ID:</source>
        <translation>Cluster-ID:</translation>
    </message>
    <message>
        <source>Rebind to the cluster found at the next connection</source>
        <translation>An den Cluster der nächsten Verbindung binden</translation>
    </message>
    <message>
        <source>Patterns, separated by spaces. {topic} is the source topic, and * is any text.</source>
        <translation>Muster, durch Leerzeichen getrennt. {topic} ist das Quell-Topic, * ist beliebiger Text.</translation>
    </message>
    <message>
        <source>&amp;DLQ topics:</source>
        <translation>&amp;DLQ-Topics:</translation>
    </message>
    <message>
        <source>&amp;Retry topics:</source>
        <translation>&amp;Retry-Topics:</translation>
    </message>
    <message>
        <source>Also detect DLQs by their &amp;headers</source>
        <translation>DLQs auch an ihren &amp;Headern erkennen</translation>
    </message>
    <message>
        <source>Reads the last records of other topics</source>
        <translation>Liest die letzten Records anderer Topics</translation>
    </message>
    <message>
        <source>&amp;Keep the original timestamp on redrive</source>
        <translation>&amp;Zeitstempel des Originals beim Redrive beibehalten</translation>
    </message>
    <message>
        <source>Shared &amp;ledger topic:</source>
        <translation>Gemeinsames &amp;Ledger-Topic:</translation>
    </message>
    <message>
        <source>A compacted topic in which your team records what was redriven or discarded</source>
        <translation>Ein kompaktiertes Topic, in dem Ihr Team festhält, was erneut zugestellt oder verworfen wurde</translation>
    </message>
    <message>
        <source>None: handled state stays on this computer</source>
        <translation>Keines: Der Status bleibt auf diesem Computer</translation>
    </message>
    <message>
        <source>Schema Re&amp;gistry URL:</source>
        <translation>Schema-Re&amp;gistry-URL:</translation>
    </message>
    <message>
        <source>Registry &amp;username:</source>
        <translation>Registry-Ben&amp;utzername:</translation>
    </message>
    <message>
        <source>Registry &amp;password:</source>
        <translation>Registry-&amp;Passwort:</translation>
    </message>
    <message>
        <source>The password is a &amp;bearer token</source>
        <translation>Das Passwort ist ein &amp;Bearer-Token</translation>
    </message>
    <message>
        <source>Registry CA &amp;file:</source>
        <translation>Registry-&amp;CA-Datei:</translation>
    </message>
    <message>
        <source>Same as for the brokers</source>
        <translation>Wie bei den Brokern</translation>
    </message>
    <message>
        <source>Registry cluster &amp;ID:</source>
        <translation>Registry-Cluster-&amp;ID:</translation>
    </message>
    <message>
        <source>Identit&amp;y pool ID:</source>
        <translation>Identit&amp;y-Pool-ID:</translation>
    </message>
    <message>
        <source>&amp;OIDC scope:</source>
        <translation>&amp;OIDC-Scope:</translation>
    </message>
    <message>
        <source>SASL e&amp;xtensions:</source>
        <translation>SASL-&amp;Erweiterungen:</translation>
    </message>
    <message>
        <source>A&amp;WS region:</source>
        <translation>A&amp;WS-Region:</translation>
    </message>
    <message>
        <source>From the host name, for MSK IAM</source>
        <translation>Aus dem Hostnamen, für MSK IAM</translation>
    </message>
    <message>
        <source>Enter an http:// or https:// URL without a username or password.</source>
        <translation>Geben Sie eine http://- oder https://-URL ohne Benutzername und Passwort ein.</translation>
    </message>
    <message>
        <source>A topic pattern is part of a topic name with at most one {topic} and three *, such as {topic}-dlt.</source>
        <translation>Ein Topic-Muster ist ein Teil eines Topic-Namens mit höchstens einem {topic} und drei *, etwa {topic}-dlt.</translation>
    </message>
    <message>
        <source>SASL extensions are name=value pairs, separated by commas.</source>
        <translation>SASL-Erweiterungen sind Paare Name=Wert, durch Kommas getrennt.</translation>
    </message>
    <message>
        <source>Partitio&amp;ner:</source>
        <translation>Partitio&amp;nierer:</translation>
    </message>
    <message>
        <source>For records whose original partition is unknown. Java producers use murmur2, librdkafka crc32, and Sarama fnv1a.</source>
        <translation>Für Records, deren ursprüngliche Partition unbekannt ist. Java-Producer verwenden murmur2, librdkafka crc32 und Sarama fnv1a.</translation>
    </message>
    <message>
        <source>IAM role:</source>
        <translation>IAM-Rolle:</translation>
    </message>
    <message>
        <source>Role session name:</source>
        <translation>Sitzungsname der Rolle:</translation>
    </message>
    <message>
        <source>Role external ID:</source>
        <translation>Externe ID der Rolle:</translation>
    </message>
    <message>
        <source>STS region:</source>
        <translation>STS-Region:</translation>
    </message>
    <message>
        <source>OIDC audience:</source>
        <translation>OIDC-Audience:</translation>
    </message>
    <message>
        <source>CA (PEM):</source>
        <translation>CA (PEM):</translation>
    </message>
    <message>
        <source>Client certificate (PEM):</source>
        <translation>Client-Zertifikat (PEM):</translation>
    </message>
    <message>
        <source>Token URL CA file:</source>
        <translation>CA-Datei der Token-URL:</translation>
    </message>
    <message>
        <source>Token URL CA (PEM):</source>
        <translation>CA der Token-URL (PEM):</translation>
    </message>
    <message>
        <source>Registry CA (PEM):</source>
        <translation>Registry-CA (PEM):</translation>
    </message>
    <message>
        <source>Registry client certificate:</source>
        <translation>Registry-Client-Zertifikat:</translation>
    </message>
    <message>
        <source>Registry client (PEM):</source>
        <translation>Registry-Client (PEM):</translation>
    </message>
    <message>
        <source>Registry client key:</source>
        <translation>Registry-Client-Schlüssel:</translation>
    </message>
    <message>
        <source>Invalid role. Example: arn:aws:iam::123456789012:role/support.</source>
        <translation>Ungültige Rolle. Beispiel: arn:aws:iam::123456789012:role/support.</translation>
    </message>
    <message>
        <source>Invalid region. Example: eu-central-1.</source>
        <translation>Ungültige Region. Beispiel: eu-central-1.</translation>
    </message>
    <message>
        <source>Enter PEM certificates, without a private key.</source>
        <translation>Geben Sie PEM-Zertifikate ohne privaten Schlüssel ein.</translation>
    </message>
</context>
<context>
    <name>KafkaErrorText</name>
    <message>
        <source>OAUTHBEARER with a client ID needs a token URL.</source>
        <translation>OAUTHBEARER mit einer Client-ID benötigt eine Token-URL.</translation>
    </message>
    <message>
        <source>Enter it in the connection settings (option tokenUrl).</source>
        <translation>Tragen Sie sie in den Verbindungseinstellungen ein (Option tokenUrl).</translation>
    </message>
    <message>
        <source>This is not a topic name.</source>
        <translation>Das ist kein Topic-Name.</translation>
    </message>
    <message>
        <source>A topic name has up to 249 characters: A–Z, a–z, 0–9, hyphens, underscores or periods.</source>
        <translation>Ein Topic-Name hat bis zu 249 Zeichen: A–Z, a–z, 0–9, Bindestriche, Unterstriche oder Punkte.</translation>
    </message>
    <message>
        <source>This connection is bound to cluster %1, but its address leads to cluster %2.</source>
        <translation>Diese Verbindung ist an Cluster %1 gebunden, ihre Adresse führt aber zu Cluster %2.</translation>
    </message>
    <message>
        <source>Check the bootstrap servers, or edit the connection and rebind it.</source>
        <translation>Prüfen Sie die Bootstrap-Server oder bearbeiten Sie die Verbindung und binden Sie sie neu.</translation>
    </message>
    <message>
        <source>The Kafka client rejected the connection settings.</source>
        <translation>Der Kafka-Client hat die Verbindungseinstellungen abgelehnt.</translation>
    </message>
    <message>
        <source>Edit the connection to correct it.</source>
        <translation>Korrigieren Sie ihn in der Verbindung.</translation>
    </message>
    <message>
        <source>The host name of the bootstrap server was not found.</source>
        <translation>Der Hostname des Bootstrap-Servers wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>Check the name, your DNS and your VPN.</source>
        <translation>Prüfen Sie den Namen, Ihr DNS und Ihr VPN.</translation>
    </message>
    <message>
        <source>No Kafka broker can be reached.</source>
        <translation>Kein Kafka-Broker ist erreichbar.</translation>
    </message>
    <message>
        <source>Check the bootstrap servers, their ports and your network.</source>
        <translation>Prüfen Sie die Bootstrap-Server, ihre Ports und Ihr Netzwerk.</translation>
    </message>
    <message>
        <source>The bootstrap server responds, but the address that it advertises, %1, cannot be reached.</source>
        <translation>Der Bootstrap-Server antwortet, aber die von ihm gemeldete Adresse %1 ist nicht erreichbar.</translation>
    </message>
    <message>
        <source>The server closed the connection without a response.</source>
        <translation>Der Server hat die Verbindung ohne Antwort geschlossen.</translation>
    </message>
    <message>
        <source>Check the port. If the listener uses TLS, start the address with kafkas://.</source>
        <translation>Prüfen Sie den Port. Wenn der Listener TLS verwendet, beginnen Sie die Adresse mit kafkas://.</translation>
    </message>
    <message>
        <source>The TLS handshake failed.</source>
        <translation>Der TLS-Handshake ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>If the listener has no TLS, use kafka://. If it requires a client certificate, check yours.</source>
        <translation>Verwenden Sie kafka://, wenn der Listener kein TLS hat. Verlangt er ein Client-Zertifikat, prüfen Sie Ihres.</translation>
    </message>
    <message>
        <source>The broker&apos;s certificate is not trusted, or has expired.</source>
        <translation>Das Zertifikat des Brokers ist nicht vertrauenswürdig oder abgelaufen.</translation>
    </message>
    <message>
        <source>Set the cluster&apos;s CA certificate on the Network tab, or with --ca-file.</source>
        <translation>Geben Sie das CA-Zertifikat des Clusters im Reiter „Netzwerk“ oder mit --ca-file an.</translation>
    </message>
    <message>
        <source>The broker&apos;s certificate is for another host name.</source>
        <translation>Das Zertifikat des Brokers gilt für einen anderen Hostnamen.</translation>
    </message>
    <message>
        <source>The broker closed the connection, probably because it requires a SASL login.</source>
        <translation>Der Broker hat die Verbindung geschlossen, vermutlich weil er eine SASL-Anmeldung verlangt.</translation>
    </message>
    <message>
        <source>Choose the authentication and the SASL mechanism of this listener.</source>
        <translation>Wählen Sie die Authentifizierung und den SASL-Mechanismus dieses Listeners.</translation>
    </message>
    <message>
        <source>The broker rejected the credentials.</source>
        <translation>Der Broker hat die Zugangsdaten zurückgewiesen.</translation>
    </message>
    <message>
        <source>Check them, and the SASL mechanism for which they were created.</source>
        <translation>Prüfen Sie sie und den SASL-Mechanismus, für den sie angelegt wurden.</translation>
    </message>
    <message>
        <source>The listener does not offer this SASL mechanism.</source>
        <translation>Der Listener bietet diesen SASL-Mechanismus nicht an.</translation>
    </message>
    <message>
        <source>Choose another mechanism (option saslMechanism), or no authentication.</source>
        <translation>Wählen Sie einen anderen Mechanismus (Option saslMechanism) oder keine Authentifizierung.</translation>
    </message>
    <message>
        <source>The identity provider issued no token.</source>
        <translation>Der Identity-Provider hat kein Token ausgestellt.</translation>
    </message>
    <message>
        <source>Check the token URL, the client ID, the client secret and the scope.</source>
        <translation>Prüfen Sie Token-URL, Client-ID, Client-Secret und Scope.</translation>
    </message>
    <message>
        <source>MSK IAM needs an AWS region, and the host name has none.</source>
        <translation>MSK IAM benötigt eine AWS-Region, und der Hostname enthält keine.</translation>
    </message>
    <message>
        <source>Enter the region on the Advanced tab, or with --region.</source>
        <translation>Geben Sie die Region im Reiter „Erweitert“ oder mit --region an.</translation>
    </message>
    <message>
        <source>Kafka did not respond in time.</source>
        <translation>Kafka hat nicht rechtzeitig geantwortet.</translation>
    </message>
    <message>
        <source>Check the cluster, then try again.</source>
        <translation>Prüfen Sie den Cluster und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>An ACL denies access to the topic.</source>
        <translation>Eine ACL verweigert den Zugriff auf das Topic.</translation>
    </message>
    <message>
        <source>An ACL denies access to the consumer group.</source>
        <translation>Eine ACL verweigert den Zugriff auf die Consumer-Gruppe.</translation>
    </message>
    <message>
        <source>Ask for Describe on the group.</source>
        <translation>Fordern Sie Describe für die Gruppe an.</translation>
    </message>
    <message>
        <source>An ACL denies this operation on the cluster.</source>
        <translation>Eine ACL verweigert diese Operation auf dem Cluster.</translation>
    </message>
    <message>
        <source>Ask for Describe on the cluster. To send to Kafka before 2.8, also ask for IdempotentWrite.</source>
        <translation>Fordern Sie Describe für den Cluster an, zum Senden an Kafka vor 2.8 auch IdempotentWrite.</translation>
    </message>
    <message>
        <source>The topic does not exist.</source>
        <translation>Das Topic existiert nicht.</translation>
    </message>
    <message>
        <source>Check the name. Topics are never created automatically.</source>
        <translation>Prüfen Sie den Namen. Topics werden nie automatisch angelegt.</translation>
    </message>
    <message>
        <source>The partition does not exist.</source>
        <translation>Die Partition existiert nicht.</translation>
    </message>
    <message>
        <source>Choose an existing partition, or name the topic without one to partition by key.</source>
        <translation>Wählen Sie eine vorhandene Partition oder geben Sie das Topic ohne Partition an, um nach Schlüssel zu verteilen.</translation>
    </message>
    <message>
        <source>The topic already exists.</source>
        <translation>Das Topic existiert bereits.</translation>
    </message>
    <message>
        <source>Choose another name.</source>
        <translation>Wählen Sie einen anderen Namen.</translation>
    </message>
    <message>
        <source>This broker does not support the request.</source>
        <translation>Dieser Broker unterstützt die Anfrage nicht.</translation>
    </message>
    <message>
        <source>It needs a newer Kafka version.</source>
        <translation>Sie erfordert eine neuere Kafka-Version.</translation>
    </message>
    <message>
        <source>A partition has no leader, or too few replicas in sync.</source>
        <translation>Eine Partition hat keinen Leader oder zu wenige synchrone Replikate.</translation>
    </message>
    <message>
        <source>Kafka refused the request.</source>
        <translation>Kafka hat die Anfrage abgelehnt.</translation>
    </message>
    <message>
        <source>See the broker&apos;s log for details.</source>
        <translation>Einzelheiten stehen im Log des Brokers.</translation>
    </message>
    <message>
        <source>A record batch is corrupt, or uses an unknown compression.</source>
        <translation>Ein Record-Batch ist beschädigt oder verwendet eine unbekannte Komprimierung.</translation>
    </message>
    <message>
        <source>Try again. If it persists, check the broker&apos;s log, or read a time range without that batch.</source>
        <translation>Versuchen Sie es erneut. Bleibt der Fehler, prüfen Sie das Log des Brokers oder lesen Sie einen Zeitraum ohne diesen Batch.</translation>
    </message>
    <message>
        <source>The partition was truncated or recreated during the read.</source>
        <translation>Die Partition wurde während des Lesens gekürzt oder neu angelegt.</translation>
    </message>
    <message>
        <source>Refresh the list.</source>
        <translation>Aktualisieren Sie die Liste.</translation>
    </message>
    <message>
        <source>The topic %1 was deleted and created again during the read.</source>
        <translation>Das Topic %1 wurde während des Lesens gelöscht und neu angelegt.</translation>
    </message>
    <message>
        <source>The broker rejected the record as too large.</source>
        <translation>Der Broker hat den Record als zu groß abgelehnt.</translation>
    </message>
    <message>
        <source>Shorten the payload or the headers, or raise max.message.bytes of the topic.</source>
        <translation>Kürzen Sie Payload oder Header oder erhöhen Sie max.message.bytes des Topics.</translation>
    </message>
    <message>
        <source>The broker rejected the record as invalid.</source>
        <translation>Der Broker hat den Record als ungültig abgelehnt.</translation>
    </message>
    <message>
        <source>A compacted topic needs a key, and a topic may limit how old a kept timestamp can be.</source>
        <translation>Ein kompaktiertes Topic benötigt einen Schlüssel, und ein Topic kann das Alter eines beibehaltenen Zeitstempels begrenzen.</translation>
    </message>
    <message>
        <source>The destination topic %1 does not exist.</source>
        <translation>Das Ziel-Topic %1 existiert nicht.</translation>
    </message>
    <message>
        <source>Create it, or choose another destination.</source>
        <translation>Legen Sie es an oder wählen Sie ein anderes Ziel.</translation>
    </message>
    <message>
        <source>The topic %1 does not have this partition.</source>
        <translation>Das Topic %1 hat diese Partition nicht.</translation>
    </message>
    <message>
        <source>%1 is one of Kafka&apos;s internal topics.</source>
        <translation>%1 ist ein internes Topic von Kafka.</translation>
    </message>
    <message>
        <source>Choose another destination.</source>
        <translation>Wählen Sie ein anderes Ziel.</translation>
    </message>
    <message>
        <source>The topic %1 is compacted, and the record has no key.</source>
        <translation>Das Topic %1 ist kompaktiert, und der Record hat keinen Schlüssel.</translation>
    </message>
    <message>
        <source>Add the row record.key in the header editor, or choose another topic.</source>
        <translation>Fügen Sie im Header-Editor die Zeile record.key hinzu oder wählen Sie ein anderes Topic.</translation>
    </message>
    <message>
        <source>The record is larger than the topic %1 allows.</source>
        <translation>Der Record ist größer, als das Topic %1 erlaubt.</translation>
    </message>
    <message>
        <source>Without the journal, the handled state of records is unknown.</source>
        <translation>Ohne das Journal ist der Bearbeitungsstatus der Records unbekannt.</translation>
    </message>
    <message>
        <source>Check that the journal can be opened, then reconnect.</source>
        <translation>Prüfen Sie, ob sich das Journal öffnen lässt, und verbinden Sie sich neu.</translation>
    </message>
    <message>
        <source>The broker reports no ID for the topic %1, so its records cannot be marked as handled.</source>
        <translation>Der Broker meldet keine ID für das Topic %1, daher können dessen Records nicht als erledigt markiert werden.</translation>
    </message>
    <message>
        <source>The message is not a record of the topic %1.</source>
        <translation>Die Nachricht ist kein Record des Topics %1.</translation>
    </message>
    <message>
        <source>Select it again in the list.</source>
        <translation>Wählen Sie sie in der Liste erneut aus.</translation>
    </message>
    <message>
        <source>The record is no longer in %1: it expired, or the topic was deleted.</source>
        <translation>Der Record ist nicht mehr in %1: Er ist abgelaufen, oder das Topic wurde gelöscht.</translation>
    </message>
    <message>
        <source>The shared ledger topic %1 does not exist.</source>
        <translation>Das gemeinsame Ledger-Topic %1 existiert nicht.</translation>
    </message>
    <message>
        <source>Create it: kafka-topics.sh --bootstrap-server HOST:PORT --create --topic %1 --partitions 1 --config cleanup.policy=compact</source>
        <translation>Legen Sie es an: kafka-topics.sh --bootstrap-server HOST:PORT --create --topic %1 --partitions 1 --config cleanup.policy=compact</translation>
    </message>
    <message>
        <source>The shared ledger topic %1 is not known to be compacted, so it could lose marks.</source>
        <translation>Das gemeinsame Ledger-Topic %1 ist nicht nachweislich kompaktiert und könnte Markierungen verlieren.</translation>
    </message>
    <message>
        <source>Set its cleanup.policy to compact alone.</source>
        <translation>Setzen Sie seine cleanup.policy ausschließlich auf compact.</translation>
    </message>
    <message>
        <source>An ACL denies access to the shared ledger topic %1.</source>
        <translation>Eine ACL verweigert den Zugriff auf das gemeinsame Ledger-Topic %1.</translation>
    </message>
    <message>
        <source>Ask for Read and DescribeConfigs on it, and for Write to redrive or discard.</source>
        <translation>Fordern Sie dafür Read und DescribeConfigs an, für Redrive und Verwerfen auch Write.</translation>
    </message>
    <message>
        <source>The shared ledger topic %1 cannot be reached.</source>
        <translation>Das gemeinsame Ledger-Topic %1 ist nicht erreichbar.</translation>
    </message>
    <message>
        <source>An open transaction or a deletion hides part of the shared ledger topic %1.</source>
        <translation>Eine offene Transaktion oder eine Löschung verbirgt einen Teil des gemeinsamen Ledger-Topics %1.</translation>
    </message>
    <message>
        <source>Try again. If it persists, check what else writes to that topic.</source>
        <translation>Versuchen Sie es erneut. Bleibt der Fehler, prüfen Sie, was sonst in dieses Topic schreibt.</translation>
    </message>
    <message>
        <source>The shared ledger topic %1 was recreated or truncated, and its marks are lost.</source>
        <translation>Das gemeinsame Ledger-Topic %1 wurde neu angelegt oder gekürzt, und seine Markierungen sind verloren.</translation>
    </message>
    <message>
        <source>Reconnect. Records that were handled will show as open.</source>
        <translation>Verbinden Sie sich neu. Erledigte Records erscheinen dann als offen.</translation>
    </message>
    <message>
        <source>The shared ledger topic %1 has a record that cannot be read.</source>
        <translation>Das gemeinsame Ledger-Topic %1 enthält einen unlesbaren Record.</translation>
    </message>
    <message>
        <source>Check the topic name. If it is right, write a tombstone for that record&apos;s key.</source>
        <translation>Prüfen Sie den Topic-Namen. Stimmt er, schreiben Sie einen Tombstone für den Schlüssel dieses Records.</translation>
    </message>
    <message>
        <source>A newer version of this program has written to the shared ledger topic %1.</source>
        <translation>Eine neuere Version dieses Programms hat in das gemeinsame Ledger-Topic %1 geschrieben.</translation>
    </message>
    <message>
        <source>Upgrade this program.</source>
        <translation>Aktualisieren Sie dieses Programm.</translation>
    </message>
    <message>
        <source>Ask for Read on the topic to read it, or Write to send to it. Sending to Kafka before 2.8 also needs IdempotentWrite on the cluster, and to MSK with IAM, WriteDataIdempotently.</source>
        <translation>Bitten Sie um Read auf dem Topic zum Lesen oder um Write zum Senden. Das Senden an Kafka vor 2.8 erfordert auch IdempotentWrite auf dem Cluster, an MSK mit IAM WriteDataIdempotently.</translation>
    </message>
    <message>
        <source>Azure Event Hubs, older Redpanda and Kafka before 2.8 have no topic IDs. You can read and export, but not redrive or discard.</source>
        <translation>Azure Event Hubs, älteres Redpanda und Kafka vor 2.8 haben keine Topic-IDs. Lesen und Exportieren sind möglich, Redrive und Verwerfen nicht.</translation>
    </message>
    <message>
        <source>Check your tunnel, proxy and address map, or correct advertised.listeners on the broker.</source>
        <translation>Prüfen Sie Tunnel, Proxy und Adresszuordnung oder korrigieren Sie advertised.listeners auf dem Broker.</translation>
    </message>
    <message>
        <source>Use a name from the certificate, as the bootstrap server and in advertised.listeners. For a forwarded port, keep the real name and use the address map.</source>
        <translation>Verwenden Sie einen Namen aus dem Zertifikat, als Bootstrap-Server und in advertised.listeners. Behalten Sie bei einem weitergeleiteten Port den echten Namen und verwenden Sie die Adresszuordnung.</translation>
    </message>
    <message>
        <source>Cluster %1 advertises the address %3, which leads to cluster %2 from this computer.</source>
        <translation>Cluster %1 meldet die Adresse %3, die von diesem Computer aus zu Cluster %2 führt.</translation>
    </message>
    <message>
        <source>Check your forwarded ports and the address map.</source>
        <translation>Prüfen Sie Ihre weitergeleiteten Ports und die Adresszuordnung.</translation>
    </message>
    <message>
        <source>With one forwarded port for each broker, add this to the address map (option addressMap): %1</source>
        <translation>Mit einem weitergeleiteten Port je Broker ergänzen Sie die Adresszuordnung (Option addressMap) um: %1</translation>
    </message>
</context>
<context>
    <name>KafkaPreview</name>
    <message>
        <source>Records with one key come from several partitions, so their order in “%1” is not kept.</source>
        <translation>Records mit demselben Key stammen aus mehreren Partitionen, daher bleibt ihre Reihenfolge in „%1“ nicht erhalten.</translation>
    </message>
    <message>
        <source>Sending needs the Write ACL, and resolving an unknown outcome needs Read.</source>
        <translation>Senden erfordert die ACL Write, das Klären eines unbekannten Ergebnisses erfordert Read.</translation>
    </message>
    <message>
        <source>Not checked: whether its producers do the same.</source>
        <translation>Nicht geprüft: ob die Producer ebenso verfahren.</translation>
    </message>
    <message>
        <source>Its producers put keys in other partitions.</source>
        <translation>Die Producer legen Schlüssel in andere Partitionen.</translation>
    </message>
    <message>
        <source>Its producers use %1.</source>
        <translation>Die Producer verwenden %1.</translation>
    </message>
    <message>
        <source>A group that processed the original gets it again: %1.</source>
        <translation>Eine Gruppe, die das Original verarbeitet hat, erhält es erneut: %1.</translation>
    </message>
    <message>
        <source>The only group is %1.</source>
        <translation>Die einzige Gruppe ist %1.</translation>
    </message>
</context>
<context>
    <name>KafkaProgress</name>
    <message>
        <source>a consumer can commit a record while it is still processing it</source>
        <translation>ein Consumer kann einen Record committen, während er ihn noch verarbeitet</translation>
    </message>
    <message>
        <source>To change that, set the topic&apos;s retry time.</source>
        <translation>Um das zu ändern, legen Sie die Wiederholungszeit des Topics fest.</translation>
    </message>
    <message>
        <source>A record that fails is assumed to reach the DLQ within %1 s of its commit.</source>
        <translation>Es wird angenommen, dass ein fehlschlagender Record die DLQ spätestens %1 s nach seinem Commit erreicht.</translation>
    </message>
</context>
<context>
    <name>KcatRecord</name>
    <message>
        <source>A kcat record needs “topic”, “partition”, “offset” and “payload”.</source>
        <translation>Ein kcat-Datensatz braucht „topic“, „partition“, „offset“ und „payload“.</translation>
    </message>
    <message>
        <source>The key, the payload and each header must be a string or null. Run kcat without -s, and do not convert the values.</source>
        <translation>Schlüssel, Payload und jeder Header müssen ein String oder null sein. Führen Sie kcat ohne -s aus und wandeln Sie die Werte nicht um.</translation>
    </message>
    <message>
        <source>The record contains U+FFFD, which jq and editors put in place of binary data. Import the output of kcat unchanged, or export the topic with this program.</source>
        <translation>Der Datensatz enthält U+FFFD, womit jq und Editoren Binärdaten ersetzen. Importieren Sie die Ausgabe von kcat unverändert oder exportieren Sie das Topic mit diesem Programm.</translation>
    </message>
</context>
<context>
    <name>LettersReader</name>
    <message>
        <source>The file is truncated.</source>
        <translation>Die Datei ist unvollständig.</translation>
    </message>
    <message>
        <source>%1 The file is not in a format that can be imported.</source>
        <translation>%1 Die Datei hat kein importierbares Format.</translation>
    </message>
    <message>
        <source>The file has several arrays. Choose the format, to say whether each array or each element is a payload.</source>
        <translation>Die Datei enthält mehrere Arrays. Wählen Sie das Format, um festzulegen, ob jedes Array oder jedes Element eine Payload ist.</translation>
    </message>
    <message>
        <source>This looks like a record of “%1”, not like a payload. Choose the format.</source>
        <translation>Dies sieht aus wie ein Datensatz von „%1“, nicht wie eine Payload. Wählen Sie das Format.</translation>
    </message>
    <message>
        <source>The file was written by a newer version of Dead Letter Office.</source>
        <translation>Die Datei stammt von einer neueren Version von Dead Letter Office.</translation>
    </message>
    <message>
        <source>The file is a plan. Use “Open plan…” or the redrive command.</source>
        <translation>Die Datei ist ein Plan. Verwenden Sie „Plan öffnen…“ oder den Befehl redrive.</translation>
    </message>
    <message>
        <source>The file is not an export of messages.</source>
        <translation>Die Datei ist kein Nachrichtenexport.</translation>
    </message>
    <message>
        <source>%1 Lines %2 to %3 are skipped.</source>
        <translation>%1 Die Zeilen %2 bis %3 werden übersprungen.</translation>
    </message>
    <message>
        <source>The field “%1” is missing.</source>
        <translation>Das Feld „%1“ fehlt.</translation>
    </message>
    <message>
        <source>The field “%1” occurs twice.</source>
        <translation>Das Feld „%1“ kommt zweimal vor.</translation>
    </message>
    <message>
        <source>The fields are nested more than 64 levels deep.</source>
        <translation>Die Felder sind tiefer als 64 Ebenen verschachtelt.</translation>
    </message>
    <message>
        <source>This is not an exported message.</source>
        <translation>Dies ist keine exportierte Nachricht.</translation>
    </message>
    <message>
        <source>Expected either “payload” as a string (with jq, use tojson) or “payloadBase64” in base64.</source>
        <translation>Erwartet wird entweder „payload“ als String (in jq mit tojson) oder „payloadBase64“ in Base64.</translation>
    </message>
    <message>
        <source>The field “%1” has an invalid value.</source>
        <translation>Das Feld „%1“ hat einen ungültigen Wert.</translation>
    </message>
    <message>
        <source>The file is CSV, which cannot be imported. Export the messages as JSON Lines.</source>
        <translation>Die Datei ist eine CSV-Datei und kann nicht importiert werden. Exportieren Sie die Nachrichten als JSON Lines.</translation>
    </message>
    <message>
        <source>The message has more than the limit of %1 fields.</source>
        <translation>Die Nachricht überschreitet das Limit von %1 Feldern.</translation>
    </message>
    <message>
        <source>This looks like a record about a message, not like a payload. Extract the payloads, for example with jq, or choose the format to send it as it is.</source>
        <translation>Dies sieht wie ein Datensatz über eine Nachricht aus, nicht wie eine Payload. Extrahieren Sie die Payloads, etwa mit jq, oder wählen Sie das Format, um ihn unverändert zu senden.</translation>
    </message>
    <message>
        <source>This whole array would be one payload. Remove the text around it, or choose the format.</source>
        <translation>Dieses ganze Array wäre eine einzige Payload. Entfernen Sie den umgebenden Text oder wählen Sie das Format.</translation>
    </message>
    <message>
        <source>An incident file cannot be imported, because its messages may be masked. Open it in the window and apply its fix to the DLQ.</source>
        <translation>Eine Vorfallsdatei lässt sich nicht importieren, weil ihre Nachrichten maskiert sein können. Öffnen Sie sie im Fenster und wenden Sie ihre Korrektur auf die DLQ an.</translation>
    </message>
</context>
<context>
    <name>LinkTemplate</name>
    <message>
        <source>The URL must start with https:// or http://.</source>
        <translation>Die URL muss mit https:// oder http:// beginnen.</translation>
    </message>
    <message>
        <source>A placeholder cannot be part of the host or port.</source>
        <translation>Ein Platzhalter darf nicht Teil von Host oder Port sein.</translation>
    </message>
    <message>
        <source>The URL must not contain a username or password.</source>
        <translation>Die URL darf weder Benutzernamen noch Passwort enthalten.</translation>
    </message>
    <message>
        <source>The URL has no valid host.</source>
        <translation>Die URL hat keinen gültigen Host.</translation>
    </message>
    <message>
        <source>“%1” is not a placeholder. Use {trace}, {header:NAME}, {/json/pointer}, {time} or {time-15m:ms}. Write a literal brace as %2.</source>
        <translation>„%1“ ist kein Platzhalter. Verwenden Sie {trace}, {header:NAME}, , {time} oder {time-15m:ms}. Schreiben Sie eine geschweifte Klammer als %2.</translation>
    </message>
    <message>
        <source>The URL must be percent-encoded: write a space as %1 and a percent sign as %2.</source>
        <translation>Die URL muss prozentkodiert sein: Schreiben Sie ein Leerzeichen als %1 und ein Prozentzeichen als %2.</translation>
    </message>
    <message>
        <source>Write a link as “Name = URL”.</source>
        <translation>Schreiben Sie einen Link als „Name = URL“.</translation>
    </message>
    <message>
        <source>The name is longer than %1 characters.</source>
        <translation>Der Name ist länger als %1 Zeichen.</translation>
    </message>
    <message>
        <source>There is already a link “%1”.</source>
        <translation>Es gibt bereits einen Link „%1“.</translation>
    </message>
    <message>
        <source>A connection can have at most %1 links.</source>
        <translation>Eine Verbindung kann höchstens %1 Links haben.</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
</context>
<context>
    <name>MappingProposal</name>
    <message numerus="yes">
        <source>%Ln byte(s)</source>
        <translation>
            <numerusform>%Ln Byte</numerusform>
            <numerusform>%Ln Bytes</numerusform>
        </translation>
    </message>
    <message>
        <source>to “%1”</source>
        <translation>an „%1“</translation>
    </message>
    <message>
        <source>partition %1</source>
        <translation>Partition %1</translation>
    </message>
    <message>
        <source>original key</source>
        <translation>ursprünglicher Schlüssel</translation>
    </message>
    <message>
        <source>without %1</source>
        <translation>ohne %1</translation>
    </message>
    <message>
        <source>with the count in %1</source>
        <translation>mit dem Zähler in %1</translation>
    </message>
    <message>
        <source>Sent now: %1. With the mapping: %2.</source>
        <translation>Derzeit gesendet: %1. Mit der Zuordnung: %2.</translation>
    </message>
    <message>
        <source>nothing, because the original cannot be read</source>
        <translation>nichts, weil das Original nicht lesbar ist</translation>
    </message>
    <message>
        <source>routing key “%1”</source>
        <translation>Routing-Key „%1“</translation>
    </message>
    <message>
        <source>not with the properties in the wrapper</source>
        <translation>nicht mit den Properties aus der Hülle</translation>
    </message>
</context>
<context>
    <name>MappingTr</name>
    <message>
        <source>&quot;strip&quot; takes header names, separated by commas. A name may end in *.</source>
        <translation>„strip“ erwartet durch Kommas getrennte Header-Namen. Ein Name darf auf * enden.</translation>
    </message>
    <message>
        <source>Expected &quot;field = source&quot;, such as &quot;error = x-error&quot;.</source>
        <translation>Erwartet wird „Feld = Quelle“, etwa „error = x-error“.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a JSON Pointer, such as /error/message.</source>
        <translation>„%1“ ist kein JSON Pointer wie /error/message.</translation>
    </message>
    <message>
        <source>Unknown field &quot;%1&quot;. Use one of: %2.</source>
        <translation>Unbekanntes Feld „%1“. Möglich sind: %2.</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>An encoding is json, text or base64.</source>
        <translation>Eine Kodierung ist json, text oder base64.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; takes one JSON Pointer into the payload.</source>
        <translation>„%1“ erwartet genau einen JSON Pointer in die Payload.</translation>
    </message>
    <message>
        <source>The key, headers and encoding of a wrapped message need the field &quot;original&quot;.</source>
        <translation>Schlüssel, Header und Kodierung einer eingebetteten Nachricht erfordern das Feld „original“.</translation>
    </message>
</context>
<context>
    <name>MaskRule</name>
    <message>
        <source>E-mail addresses</source>
        <translation>E-Mail-Adressen</translation>
    </message>
    <message>
        <source>Card numbers</source>
        <translation>Kartennummern</translation>
    </message>
    <message>
        <source>Passwords and tokens</source>
        <translation>Passwörter und Token</translation>
    </message>
    <message>
        <source>Phone numbers</source>
        <translation>Telefonnummern</translation>
    </message>
    <message>
        <source>IBANs</source>
        <translation>IBANs</translation>
    </message>
    <message>
        <source>IP addresses</source>
        <translation>IP-Adressen</translation>
    </message>
</context>
<context>
    <name>NamedSecretText</name>
    <message>
        <source>The value of %1 has a character that cannot be sent in a header.</source>
        <translation>Der Wert von %1 enthält ein Zeichen, das in einem Header nicht gesendet werden kann.</translation>
    </message>
</context>
<context>
    <name>NotesTr</name>
    <message>
        <source>Failed messages are lost: the dead-letter exchange “%1” does not exist.</source>
        <translation>Fehlgeschlagene Nachrichten gehen verloren: Der Dead-Letter-Exchange „%1“ existiert nicht.</translation>
    </message>
    <message>
        <source>Failed messages are lost: the dead-letter routing key names no queue.</source>
        <translation>Fehlgeschlagene Nachrichten gehen verloren: Der Dead-Letter-Routing-Key bezeichnet keine Queue.</translation>
    </message>
    <message>
        <source>Failed messages are lost: the dead-letter exchange “%1” routes them to no queue.</source>
        <translation>Fehlgeschlagene Nachrichten gehen verloren: Der Dead-Letter-Exchange „%1“ leitet sie an keine Queue weiter.</translation>
    </message>
    <message>
        <source>DLQ of %1</source>
        <translation>DLQ von %1</translation>
    </message>
    <message>
        <source>Error queue of a framework, recognised by its name</source>
        <translation>Fehler-Queue eines Frameworks, am Namen erkannt</translation>
    </message>
    <message>
        <source>Retry queue: messages return to %1 after %2 s</source>
        <translation>Retry-Queue: Nachrichten kehren nach %2 s in %1 zurück</translation>
    </message>
    <message>
        <source>Retry queue: messages return to %1 when they expire</source>
        <translation>Retry-Queue: Nachrichten kehren nach Ablauf in %1 zurück</translation>
    </message>
    <message>
        <source>Queue type: %1</source>
        <translation>Queue-Typ: %1</translation>
    </message>
    <message>
        <source>Consumers: %1</source>
        <translation>Consumer: %1</translation>
    </message>
    <message>
        <source>Retry stage of %1: its consumers try these messages again</source>
        <translation>Retry-Stufe von %1: Dessen Consumer versuchen diese Nachrichten erneut</translation>
    </message>
    <message>
        <source>Waiting at the last refresh: %1</source>
        <translation>Wartend bei der letzten Aktualisierung: %1</translation>
    </message>
</context>
<context>
    <name>OrderCheck</name>
    <message>
        <source>Source offsets were reused, as after a topic is recreated.</source>
        <translation>Quell-Offsets wurden erneut vergeben, etwa nach dem Neuanlegen eines Topics.</translation>
    </message>
    <message>
        <source>The messages have no source offsets.</source>
        <translation>Die Nachrichten haben keine Quell-Offsets.</translation>
    </message>
</context>
<context>
    <name>PassText</name>
    <message>
        <source>The connection is read-only, so such a message cannot be replaced with a fresh copy.</source>
        <translation>Die Verbindung ist schreibgeschützt, daher kann eine solche Nachricht nicht durch eine neue Kopie ersetzt werden.</translation>
    </message>
    <message>
        <source>The journal is not available, so such a message cannot be saved or replaced.</source>
        <translation>Das Journal ist nicht verfügbar, daher kann eine solche Nachricht weder gesichert noch ersetzt werden.</translation>
    </message>
    <message>
        <source>The broker has a resource alarm, or its alarms could not be checked, so such a message cannot be replaced with a fresh copy.</source>
        <translation>Der Broker hat einen Ressourcenalarm, oder seine Alarme ließen sich nicht prüfen. Daher kann eine solche Nachricht nicht durch eine neue Kopie ersetzt werden.</translation>
    </message>
    <message>
        <source>The AMQP port is not reachable, so such a message cannot be replaced with a fresh copy.</source>
        <translation>Der AMQP-Port ist nicht erreichbar, daher kann eine solche Nachricht nicht durch eine neue Kopie ersetzt werden.</translation>
    </message>
    <message>
        <source>The limit is a queue argument, which no policy can raise.</source>
        <translation>Das Limit ist ein Queue-Argument, das keine Policy erhöhen kann.</translation>
    </message>
    <message>
        <source>To raise the limit, add delivery-limit to the queue&apos;s policy. If it has none, run: %1</source>
        <translation>Um das Limit zu erhöhen, ergänzen Sie delivery-limit in der Policy der Queue. Hat sie keine, führen Sie aus: %1</translation>
    </message>
    <message>
        <source>Reading this quorum queue counts as a delivery, and the broker drops a message that exceeds the delivery limit.</source>
        <translation>Das Lesen dieser Quorum-Queue zählt als Zustellung, und der Broker verwirft eine Nachricht, die das Zustelllimit überschreitet.</translation>
    </message>
    <message>
        <source>The type or delivery limit of this queue is unknown. If it is a quorum queue, reading may drop messages that were delivered too often.</source>
        <translation>Typ oder Zustelllimit dieser Queue ist unbekannt. Bei einer Quorum-Queue können durch das Lesen zu oft zugestellte Nachrichten verloren gehen.</translation>
    </message>
    <message>
        <source>Check the access to the management API.</source>
        <translation>Prüfen Sie den Zugriff auf die Management-API.</translation>
    </message>
    <message>
        <source>This queue has consumers. Reading keeps messages from them for a moment, and misses those that they hold.</source>
        <translation>Diese Queue hat Consumer. Das Lesen enthält ihnen kurz Nachrichten vor und erfasst die von ihnen gehaltenen nicht.</translation>
    </message>
    <message>
        <source>RabbitMQ queues are read one at a time.</source>
        <translation>RabbitMQ-Queues werden einzeln gelesen.</translation>
    </message>
    <message>
        <source>Choose a queue.</source>
        <translation>Wählen Sie eine Queue.</translation>
    </message>
    <message>
        <source>A stream cannot be read through the management API.</source>
        <translation>Ein Stream lässt sich nicht über die Management-API lesen.</translation>
    </message>
    <message>
        <source>Check the access to the AMQP port.</source>
        <translation>Prüfen Sie den Zugriff auf den AMQP-Port.</translation>
    </message>
    <message>
        <source>A stream keeps its messages, and the local record of handled messages is not available. Nothing was changed.</source>
        <translation>Ein Stream behält seine Nachrichten, und die lokale Liste erledigter Nachrichten ist nicht verfügbar. Es wurde nichts geändert.</translation>
    </message>
    <message>
        <source>The message was not reached within half of the consumer timeout. Nothing was deleted.</source>
        <translation>Die Nachricht wurde nicht innerhalb des halben Consumer-Timeouts erreicht. Es wurde nichts gelöscht.</translation>
    </message>
    <message>
        <source>Handle earlier messages first, or raise the consumer timeout.</source>
        <translation>Bearbeiten Sie zuerst frühere Nachrichten, oder erhöhen Sie den Consumer-Timeout.</translation>
    </message>
    <message>
        <source>The search stopped at a message that is near its delivery limit and could not be replaced with a fresh copy. Nothing was deleted.</source>
        <translation>Die Suche endete bei einer Nachricht nahe ihrem Zustelllimit, die nicht durch eine neue Kopie ersetzt werden konnte. Es wurde nichts gelöscht.</translation>
    </message>
    <message>
        <source>Raise the queue&apos;s delivery limit, or check the permission to publish to it.</source>
        <translation>Erhöhen Sie das Zustelllimit der Queue, oder prüfen Sie die Berechtigung, in sie zu veröffentlichen.</translation>
    </message>
    <message>
        <source>A fresh copy of a message that was published over AMQP 1.0 lacks some of its fields, such as the subject.</source>
        <translation>Der neuen Kopie einer über AMQP 1.0 veröffentlichten Nachricht fehlen einige Felder, etwa subject.</translation>
    </message>
    <message>
        <source>To accept the risk, read the queue in the window, or add --read-anyway to this command.</source>
        <translation>Um das Risiko zu akzeptieren, lesen Sie die Queue im Fenster oder ergänzen Sie diesen Befehl um --read-anyway.</translation>
    </message>
    <message>
        <source>The last attempt to replace such a message with a fresh copy failed, or this user may not write to amq.default.</source>
        <translation>Der letzte Versuch, eine solche Nachricht durch eine neue Kopie zu ersetzen, ist fehlgeschlagen, oder dieser Benutzer darf nicht in amq.default schreiben.</translation>
    </message>
</context>
<context>
    <name>PracticeBroker</name>
    <message>
        <source>Cannot start the practice broker: port %1 is in use. Choose another port.</source>
        <translation>Der Übungsbroker kann nicht gestartet werden: Port %1 ist belegt. Wählen Sie einen anderen Port.</translation>
    </message>
</context>
<context>
    <name>PropertiesImport</name>
    <message>
        <source>The file has no Kafka connection settings.</source>
        <translation>Die Datei enthält keine Kafka-Verbindungseinstellungen.</translation>
    </message>
    <message>
        <source>%1 is a placeholder and was not imported.</source>
        <translation>%1 ist ein Platzhalter und wurde nicht importiert.</translation>
    </message>
    <message>
        <source>%1 must be one of: %2.</source>
        <translation>%1 muss einer dieser Werte sein: %2.</translation>
    </message>
    <message>
        <source>bootstrap.servers must be a list of host:port.</source>
        <translation>bootstrap.servers muss eine Liste von Host:Port sein.</translation>
    </message>
    <message>
        <source>sasl.jaas.config is malformed. Check its quotes and line continuations.</source>
        <translation>sasl.jaas.config ist fehlerhaft. Prüfen Sie Anführungszeichen und Zeilenfortsetzungen.</translation>
    </message>
    <message>
        <source>Kerberos (GSSAPI) is not supported.</source>
        <translation>Kerberos (GSSAPI) wird nicht unterstützt.</translation>
    </message>
    <message>
        <source>%1 must be an http:// or https:// URL.</source>
        <translation>%1 muss eine http://- oder https://-URL sein.</translation>
    </message>
    <message>
        <source>The file turns off TLS verification. It stays on.</source>
        <translation>Die Datei schaltet die TLS-Prüfung ab. Sie bleibt eingeschaltet.</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>Zeile %1</translation>
    </message>
    <message>
        <source>Ignored: %1</source>
        <translation>Ignoriert: %1</translation>
    </message>
    <message>
        <source>The file is not valid UTF-8 at line %1, column %2, so it was read as ISO 8859-1, as Java reads it.</source>
        <translation>Die Datei ist in Zeile %1, Spalte %2 kein gültiges UTF-8 und wurde daher wie in Java als ISO 8859-1 gelesen.</translation>
    </message>
    <message>
        <source>Signing in with %1 is not supported.</source>
        <translation>Die Anmeldung mit %1 wird nicht unterstützt.</translation>
    </message>
    <message>
        <source>awsRoleArn must be the ARN of an IAM role.</source>
        <translation>awsRoleArn muss der ARN einer IAM-Rolle sein.</translation>
    </message>
    <message>
        <source>The PEM text is incomplete. End each of its lines but the last with a backslash.</source>
        <translation>Der PEM-Text ist unvollständig. Beenden Sie jede Zeile außer der letzten mit einem Backslash.</translation>
    </message>
    <message>
        <source>Stores of type %1 are not supported.</source>
        <translation>Stores vom Typ %1 werden nicht unterstützt.</translation>
    </message>
    <message>
        <source>The client key has no certificate.</source>
        <translation>Zum Client-Schlüssel fehlt das Zertifikat.</translation>
    </message>
</context>
<context>
    <name>ProtobufFiles</name>
    <message>
        <source>The schema declares no message.</source>
        <translation>Das Schema deklariert keine Nachricht.</translation>
    </message>
    <message>
        <source>Specify one of these message types: %1</source>
        <translation>Geben Sie einen dieser Nachrichtentypen an: %1</translation>
    </message>
    <message>
        <source>Expected a .proto file, a Protobuf descriptor set or an .avsc file.</source>
        <translation>Erwartet wird eine .proto-Datei, ein Protobuf-Descriptor-Set oder eine .avsc-Datei.</translation>
    </message>
    <message>
        <source>The import “%1” was not found. A descriptor set from “protoc --include_imports” has all imports.</source>
        <translation>Der Import „%1“ wurde nicht gefunden. Ein Descriptor-Set aus „protoc --include_imports“ enthält alle Importe.</translation>
    </message>
    <message>
        <source>The schema exceeds the limit of %1 files or %2 MiB.</source>
        <translation>Das Schema überschreitet die Grenze von %1 Dateien oder %2 MiB.</translation>
    </message>
</context>
<context>
    <name>ProtobufSchema</name>
    <message>
        <source>The schema has more than %L1 message types.</source>
        <translation>Das Schema hat mehr als %L1 Nachrichtentypen.</translation>
    </message>
    <message>
        <source>The schema nests more than %1 declarations.</source>
        <translation>Das Schema verschachtelt mehr als %1 Deklarationen.</translation>
    </message>
    <message>
        <source>The schema is invalid. Check it with protoc.</source>
        <translation>Das Schema ist ungültig. Prüfen Sie es mit protoc.</translation>
    </message>
    <message>
        <source>Protobuf editions are not supported. Use a copy of the schema with syntax = &quot;proto2&quot; or &quot;proto3&quot;.</source>
        <translation>Protobuf-Editionen werden nicht unterstützt. Verwenden Sie eine Kopie des Schemas mit syntax = &quot;proto2&quot; oder &quot;proto3&quot;.</translation>
    </message>
</context>
<context>
    <name>QueenDescriptor</name>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>&amp;Partition:</source>
        <translation>&amp;Partition:</translation>
    </message>
    <message>
        <source>Queen counts partition cursors, not processes</source>
        <translation>Queen zählt Partitions-Cursor, nicht Prozesse</translation>
    </message>
    <message>
        <source>no consumer group (queue mode)</source>
        <translation>keine Consumer-Gruppe (Queue-Modus)</translation>
    </message>
    <message>
        <source>Check the destination.</source>
        <translation>Prüfen Sie das Ziel.</translation>
    </message>
    <message>
        <source>The broker did not store this dead letter&apos;s payload and cannot replay it.</source>
        <translation>Der Broker hat die Payload dieses Dead Letters nicht gespeichert und kann kein Replay ausführen.</translation>
    </message>
    <message>
        <source>Republish it while the original message still exists.</source>
        <translation>Veröffentlichen Sie ihn neu, solange die Originalnachricht noch existiert.</translation>
    </message>
    <message>
        <source>The cluster rejects headers until all its nodes are upgraded. Nothing was sent.</source>
        <translation>Der Cluster weist Header zurück, bis alle Knoten aktualisiert sind. Es wurde nichts gesendet.</translation>
    </message>
    <message>
        <source>Try again after the upgrade.</source>
        <translation>Versuchen Sie es nach dem Upgrade erneut.</translation>
    </message>
    <message>
        <source>The queue or partition name contains control characters or invalid text.</source>
        <translation>Der Queue- oder Partitionsname enthält Steuerzeichen oder ungültigen Text.</translation>
    </message>
    <message>
        <source>The queue and partition names are too long for this broker.</source>
        <translation>Queue- und Partitionsname sind für diesen Broker zu lang.</translation>
    </message>
    <message>
        <source>The final /api/v1 is not needed; each request adds it.</source>
        <translation>Das abschließende /api/v1 ist nicht nötig; jede Anfrage fügt es an.</translation>
    </message>
    <message>
        <source>Enter the cluster&apos;s short name or ID.</source>
        <translation>Geben Sie den Kurznamen oder die ID des Clusters ein.</translation>
    </message>
    <message>
        <source>The tenant must be a UUID.</source>
        <translation>Der Mandant muss eine UUID sein.</translation>
    </message>
    <message>
        <source>Enter a number of seconds, or 0 for no limit.</source>
        <translation>Geben Sie eine Anzahl Sekunden ein oder 0 für unbegrenzt.</translation>
    </message>
    <message>
        <source>Cl&amp;uster:</source>
        <translation>Cl&amp;uster:</translation>
    </message>
    <message>
        <source>For a proxy that serves several clusters. Leave it empty with an API key.</source>
        <translation>Für einen Proxy mit mehreren Clustern. Bei einem API-Schlüssel leer lassen.</translation>
    </message>
    <message>
        <source>The address&apos;s own cluster</source>
        <translation>Der Cluster dieser Adresse</translation>
    </message>
    <message>
        <source>Te&amp;nant:</source>
        <translation>Ma&amp;ndant:</translation>
    </message>
    <message>
        <source>For a direct connection to a broker with QUEEN_TENANCY_HEADER enabled.</source>
        <translation>Für eine direkte Verbindung zu einem Broker mit aktiviertem QUEEN_TENANCY_HEADER.</translation>
    </message>
    <message>
        <source>The default tenant</source>
        <translation>Der Standardmandant</translation>
    </message>
    <message>
        <source>The broker&apos;s QUEEN_DLQ_MAX_AGE_S, for expiry warnings on Queen 2.7 and later. 0 means no limit.</source>
        <translation>QUEEN_DLQ_MAX_AGE_S des Brokers, für Ablaufwarnungen ab Queen 2.7. 0 bedeutet unbegrenzt.</translation>
    </message>
    <message>
        <source>failed timers</source>
        <translation>fehlgeschlagene Timer</translation>
    </message>
    <message>
        <source>This address has no password login. Only Queen&apos;s proxy has one.</source>
        <translation>Diese Adresse bietet keine Anmeldung mit Passwort. Nur der Proxy von Queen hat eine.</translation>
    </message>
    <message>
        <source>Use a token or no authentication, or enter the proxy&apos;s address.</source>
        <translation>Verwenden Sie ein Token oder keine Authentifizierung, oder geben Sie die Adresse des Proxys ein.</translation>
    </message>
    <message>
        <source>This server ignores the tenant, so it would show another tenant&apos;s queues.</source>
        <translation>Dieser Server ignoriert den Mandanten und würde die Queues eines anderen Mandanten zeigen.</translation>
    </message>
    <message>
        <source>Clear the connection&apos;s tenant, or connect directly to a broker with QUEEN_TENANCY_HEADER enabled.</source>
        <translation>Entfernen Sie den Mandanten der Verbindung, oder verbinden Sie sich direkt mit einem Broker mit aktiviertem QUEEN_TENANCY_HEADER.</translation>
    </message>
    <message>
        <source>This server ignores the cluster. Only Queen&apos;s proxy can select one.</source>
        <translation>Dieser Server ignoriert den Cluster. Nur der Proxy von Queen kann einen auswählen.</translation>
    </message>
    <message>
        <source>Clear the connection&apos;s cluster, or enter the proxy&apos;s address.</source>
        <translation>Entfernen Sie den Cluster der Verbindung, oder geben Sie die Adresse des Proxys ein.</translation>
    </message>
    <message>
        <source>The proxy could not select a cluster: %1</source>
        <translation>Der Proxy konnte keinen Cluster auswählen: %1</translation>
    </message>
    <message>
        <source>Check the cluster in the connection&apos;s advanced settings (--option cluster=NAME).</source>
        <translation>Prüfen Sie den Cluster in den erweiterten Einstellungen der Verbindung (--option cluster=NAME).</translation>
    </message>
    <message>
        <source>The destination reads from other queues and accepts no messages itself.</source>
        <translation>Das Ziel liest aus anderen Queues und nimmt selbst keine Nachrichten an.</translation>
    </message>
    <message>
        <source>Choose its source queue as the destination.</source>
        <translation>Wählen Sie seine Quell-Queue als Ziel.</translation>
    </message>
    <message>
        <source>The broker returned “null” instead of its list of dead letters.</source>
        <translation>Der Broker hat „null“ statt der Liste der Dead Letters geliefert.</translation>
    </message>
    <message>
        <source>Check the broker&apos;s log.</source>
        <translation>Prüfen Sie das Log des Brokers.</translation>
    </message>
    <message>
        <source>Assumed &amp;retention (seconds):</source>
        <translation>Angenommene Aufbewah&amp;rung (s):</translation>
    </message>
    <message>
        <source>This assumes the retention in the connection&apos;s advanced settings.</source>
        <translation>Dies setzt die Aufbewahrung aus den erweiterten Einstellungen der Verbindung voraus.</translation>
    </message>
</context>
<context>
    <name>QueenDump</name>
    <message>
        <source>A Queen dead letter needs “queue”, “partitionId”, “transactionId” and “data”.</source>
        <translation>Ein Dead Letter von Queen benötigt „queue“, „partitionId“, „transactionId“ und „data“.</translation>
    </message>
</context>
<context>
    <name>QueenProgressReader</name>
    <message>
        <source>“%1” delays its messages</source>
        <translation>„%1“ Nachrichten verzögert</translation>
    </message>
    <message>
        <source>“%1” receives only the newest message of a partition</source>
        <translation>„%1“ nur die neueste Nachricht einer Partition erhält</translation>
    </message>
    <message>
        <source>Redrive one message per partition at a time.</source>
        <translation>Senden Sie jeweils nur eine Nachricht pro Partition erneut.</translation>
    </message>
</context>
<context>
    <name>QueueDecoders</name>
    <message>
        <source>The queue&apos;s decoders in %1 are damaged or from a newer version. Set them again.</source>
        <translation>Die Decoder der Queue in %1 sind beschädigt oder stammen aus einer neueren Version. Legen Sie sie erneut fest.</translation>
    </message>
</context>
<context>
    <name>RabbitDescriptor</name>
    <message>
        <source>Client certificate (EXTERNAL)</source>
        <translation>Client-Zertifikat (EXTERNAL)</translation>
    </message>
    <message>
        <source>&amp;Management URL:</source>
        <translation>Mana&amp;gement-URL:</translation>
    </message>
    <message>
        <source>The address of the management UI, including any path prefix</source>
        <translation>Die Adresse der Management-Oberfläche, gegebenenfalls mit Pfadpräfix</translation>
    </message>
    <message>
        <source>Same host, port 15672 (TLS: 15671)</source>
        <translation>Gleicher Host, Port 15672 (TLS: 15671)</translation>
    </message>
    <message>
        <source>&amp;Queues:</source>
        <translation>&amp;Queues:</translation>
    </message>
    <message>
        <source>Names, separated by spaces or commas</source>
        <translation>Namen, getrennt durch Leerzeichen oder Kommas</translation>
    </message>
    <message>
        <source>Only needed if queues cannot be listed</source>
        <translation>Nur nötig, wenn Queues nicht auflistbar sind</translation>
    </message>
</context>
<context>
    <name>RabbitDump</name>
    <message>
        <source>A RabbitMQ message needs “properties” and a “payload” that matches its “payload_encoding” (string or base64).</source>
        <translation>Eine RabbitMQ-Nachricht braucht „properties“ und eine „payload“, die zu „payload_encoding“ passt (string oder base64).</translation>
    </message>
    <message>
        <source>The payload has %1 bytes, but “payload_bytes” is %2. Get the message again without “truncate”. If you edited the payload, remove “payload_bytes”.</source>
        <translation>Die Payload hat %1 Bytes, aber „payload_bytes“ ist %2. Rufen Sie die Nachricht ohne „truncate“ erneut ab. Wenn Sie die Payload bearbeitet haben, entfernen Sie „payload_bytes“.</translation>
    </message>
    <message>
        <source>The header “%1” has binary values that cannot be restored.</source>
        <translation>Der Header „%1“ enthält Binärwerte, die sich nicht wiederherstellen lassen.</translation>
    </message>
</context>
<context>
    <name>RabbitErrorText</name>
    <message>
        <source>%1 It is unknown whether the request took effect.</source>
        <translation>%1 Es ist unbekannt, ob die Anfrage ausgeführt wurde.</translation>
    </message>
    <message>
        <source>Do not retry until you have checked the outcome.</source>
        <translation>Wiederholen Sie sie erst, wenn Sie das Ergebnis geprüft haben.</translation>
    </message>
    <message>
        <source>%1 Details: %2</source>
        <translation>%1 Einzelheiten: %2</translation>
    </message>
    <message>
        <source>A stream cannot be purged.</source>
        <translation>Ein Stream kann nicht geleert werden.</translation>
    </message>
    <message>
        <source>Delete its messages to mark them as handled, or shorten the stream&apos;s retention.</source>
        <translation>Löschen Sie seine Nachrichten, um sie als erledigt zu markieren, oder verkürzen Sie die Aufbewahrungsdauer des Streams.</translation>
    </message>
    <message>
        <source>The management API does not accept a client certificate as a login.</source>
        <translation>Die Management-API akzeptiert kein Client-Zertifikat als Anmeldung.</translation>
    </message>
    <message>
        <source>Use a username and password to get all features.</source>
        <translation>Verwenden Sie Benutzername und Passwort, um alle Funktionen zu nutzen.</translation>
    </message>
    <message>
        <source>The management URL would send the password of an amqps:// connection unencrypted.</source>
        <translation>Die Management-URL würde das Passwort einer amqps://-Verbindung unverschlüsselt senden.</translation>
    </message>
    <message>
        <source>Use an https:// management URL, or a tunnel to localhost.</source>
        <translation>Verwenden Sie eine Management-URL mit https:// oder einen Tunnel zu localhost.</translation>
    </message>
    <message>
        <source>The management API refused the login.</source>
        <translation>Die Management-API hat die Anmeldung abgelehnt.</translation>
    </message>
    <message>
        <source>Give the user the “management” or “monitoring” tag.</source>
        <translation>Geben Sie dem Benutzer das Tag „management“ oder „monitoring“.</translation>
    </message>
    <message>
        <source>The management URL belongs to cluster %2, but the AMQP URL to cluster %1.</source>
        <translation>Die Management-URL gehört zum Cluster %2, die AMQP-URL aber zum Cluster %1.</translation>
    </message>
    <message>
        <source>Correct the management URL.</source>
        <translation>Korrigieren Sie die Management-URL.</translation>
    </message>
    <message>
        <source>The management API at %1 is unavailable, so queues, their sources and their delivery limits are unknown.</source>
        <translation>Die Management-API unter %1 ist nicht verfügbar. Queues, ihre Quellen und ihre Zustelllimits sind daher unbekannt.</translation>
    </message>
    <message>
        <source>Check the management URL, or add queues by name and mark them as DLQs.</source>
        <translation>Prüfen Sie die Management-URL, oder fügen Sie Queues mit ihrem Namen hinzu und markieren Sie sie als DLQs.</translation>
    </message>
    <message>
        <source>AMQP at %1 is unavailable, so messages cannot be sent or deleted, and are read only where that cannot lose any.</source>
        <translation>AMQP unter %1 ist nicht verfügbar. Nachrichten können daher nicht gesendet oder gelöscht werden und werden nur gelesen, wo dabei keine verloren gehen kann.</translation>
    </message>
    <message>
        <source>Check the URL and the firewall.</source>
        <translation>Prüfen Sie die URL und die Firewall.</translation>
    </message>
    <message>
        <source>The vhost “%1” does not exist, or this user has no permissions in it.</source>
        <translation>Der Vhost „%1“ existiert nicht, oder dieser Benutzer hat darin keine Berechtigungen.</translation>
    </message>
    <message>
        <source>Check the path of the URL, and the user&apos;s permissions.</source>
        <translation>Prüfen Sie den Pfad der URL und die Berechtigungen des Benutzers.</translation>
    </message>
    <message>
        <source>The broker&apos;s host name was not found.</source>
        <translation>Der Hostname des Brokers wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>Check the URL, and your DNS or VPN.</source>
        <translation>Prüfen Sie die URL sowie Ihr DNS oder VPN.</translation>
    </message>
    <message>
        <source>The AMQP port is unreachable.</source>
        <translation>Der AMQP-Port ist nicht erreichbar.</translation>
    </message>
    <message>
        <source>The server did not respond in AMQP 0-9-1.</source>
        <translation>Der Server hat nicht mit AMQP 0-9-1 geantwortet.</translation>
    </message>
    <message>
        <source>Check the port: usually 5672 for amqp:// and 5671 for amqps://.</source>
        <translation>Prüfen Sie den Port: meist 5672 für amqp:// und 5671 für amqps://.</translation>
    </message>
    <message>
        <source>A certificate or key file cannot be used.</source>
        <translation>Eine Zertifikats- oder Schlüsseldatei ist nicht verwendbar.</translation>
    </message>
    <message>
        <source>Check that the files are in PEM format and that the key belongs to the certificate.</source>
        <translation>Prüfen Sie, ob die Dateien im PEM-Format vorliegen und der Schlüssel zum Zertifikat gehört.</translation>
    </message>
    <message>
        <source>The broker&apos;s certificate is untrusted or expired.</source>
        <translation>Das Zertifikat des Brokers ist nicht vertrauenswürdig oder abgelaufen.</translation>
    </message>
    <message>
        <source>Add its CA certificate in the connection&apos;s network settings.</source>
        <translation>Fügen Sie sein CA-Zertifikat in den Netzwerkeinstellungen der Verbindung hinzu.</translation>
    </message>
    <message>
        <source>The broker&apos;s certificate is for another host name.</source>
        <translation>Das Zertifikat des Brokers gilt für einen anderen Hostnamen.</translation>
    </message>
    <message>
        <source>Use the host name that the certificate was issued for.</source>
        <translation>Verwenden Sie den Hostnamen, für den das Zertifikat ausgestellt wurde.</translation>
    </message>
    <message>
        <source>The TLS handshake on the AMQP port failed.</source>
        <translation>Der TLS-Handshake am AMQP-Port ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Check that the port uses TLS, and whether the broker requires a client certificate.</source>
        <translation>Prüfen Sie, ob der Port TLS verwendet und ob der Broker ein Client-Zertifikat verlangt.</translation>
    </message>
    <message>
        <source>RabbitMQ refused the login.</source>
        <translation>RabbitMQ hat die Anmeldung abgelehnt.</translation>
    </message>
    <message>
        <source>Check the credentials. By default, the user “guest” can log in from localhost only.</source>
        <translation>Prüfen Sie die Zugangsdaten. Der Benutzer „guest“ kann sich standardmäßig nur von localhost anmelden.</translation>
    </message>
    <message>
        <source>The broker does not offer this authentication mechanism.</source>
        <translation>Der Broker bietet dieses Authentifizierungsverfahren nicht an.</translation>
    </message>
    <message>
        <source>A password needs PLAIN. A client certificate needs EXTERNAL, from the plugin rabbitmq_auth_mechanism_ssl.</source>
        <translation>Ein Passwort benötigt PLAIN. Ein Client-Zertifikat benötigt EXTERNAL aus dem Plugin rabbitmq_auth_mechanism_ssl.</translation>
    </message>
    <message>
        <source>The broker refused access to the vhost.</source>
        <translation>Der Broker hat den Zugriff auf den Vhost abgelehnt.</translation>
    </message>
    <message>
        <source>The AMQP port did not respond in time.</source>
        <translation>Der AMQP-Port hat nicht rechtzeitig geantwortet.</translation>
    </message>
    <message>
        <source>Check the network and the broker&apos;s load, then try again.</source>
        <translation>Prüfen Sie das Netzwerk und die Auslastung des Brokers und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>The AMQP connection was lost. The broker requeues unacknowledged messages.</source>
        <translation>Die AMQP-Verbindung wurde unterbrochen. Der Broker stellt unbestätigte Nachrichten in die Queue zurück.</translation>
    </message>
    <message>
        <source>Check the network and the broker, then refresh.</source>
        <translation>Prüfen Sie das Netzwerk und den Broker und aktualisieren Sie dann.</translation>
    </message>
    <message>
        <source>The broker is shutting down, or an operator closed the connection.</source>
        <translation>Der Broker wird heruntergefahren, oder ein Administrator hat die Verbindung geschlossen.</translation>
    </message>
    <message>
        <source>Refresh when the broker is back. It requeues unacknowledged messages.</source>
        <translation>Aktualisieren Sie, sobald der Broker wieder läuft. Er stellt unbestätigte Nachrichten in die Queue zurück.</translation>
    </message>
    <message>
        <source>The queue or exchange does not exist.</source>
        <translation>Die Queue oder der Exchange existiert nicht.</translation>
    </message>
    <message>
        <source>Check its name and the vhost.</source>
        <translation>Prüfen Sie den Namen und den Vhost.</translation>
    </message>
    <message>
        <source>The broker&apos;s connection or channel limit is reached.</source>
        <translation>Das Verbindungs- oder Channel-Limit des Brokers ist erreicht.</translation>
    </message>
    <message>
        <source>Close other connections, or raise the limit of the user or vhost.</source>
        <translation>Schließen Sie andere Verbindungen, oder erhöhen Sie das Limit des Benutzers oder Vhosts.</translation>
    </message>
    <message>
        <source>A vhost, queue, exchange or routing key is longer than 255 bytes.</source>
        <translation>Der Name eines Vhosts, einer Queue oder eines Exchanges oder ein Routing-Key ist länger als 255 Byte.</translation>
    </message>
    <message>
        <source>Check the name.</source>
        <translation>Prüfen Sie den Namen.</translation>
    </message>
    <message>
        <source>RabbitMQ refused the request.</source>
        <translation>RabbitMQ hat die Anfrage abgelehnt.</translation>
    </message>
    <message>
        <source>The broker&apos;s log may have more details.</source>
        <translation>Das Log des Brokers enthält möglicherweise weitere Einzelheiten.</translation>
    </message>
    <message>
        <source>The broker had an internal error, or the queue&apos;s node is down.</source>
        <translation>Im Broker ist ein interner Fehler aufgetreten, oder der Knoten der Queue ist ausgefallen.</translation>
    </message>
    <message>
        <source>Check the cluster&apos;s health, then try again.</source>
        <translation>Prüfen Sie den Zustand des Clusters und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>The user lacks a permission.</source>
        <translation>Dem Benutzer fehlt eine Berechtigung.</translation>
    </message>
    <message>
        <source>Check the user&apos;s permissions in this vhost.</source>
        <translation>Prüfen Sie die Berechtigungen des Benutzers in diesem Vhost.</translation>
    </message>
    <message>
        <source>The user lacks “%1” permission on queue %2.</source>
        <translation>Dem Benutzer fehlt die Berechtigung „%1“ für die Queue %2.</translation>
    </message>
    <message>
        <source>The user lacks “%1” permission on exchange %2.</source>
        <translation>Dem Benutzer fehlt die Berechtigung „%1“ für den Exchange %2.</translation>
    </message>
    <message>
        <source>Ask an administrator to add it to the user&apos;s “%1” pattern in this vhost.</source>
        <translation>Bitten Sie einen Administrator, den Namen in das Muster „%1“ des Benutzers in diesem Vhost aufzunehmen.</translation>
    </message>
    <message>
        <source>Another connection has exclusive use of the queue.</source>
        <translation>Eine andere Verbindung nutzt die Queue exklusiv.</translation>
    </message>
    <message>
        <source>Stop that consumer, then try again.</source>
        <translation>Stoppen Sie diesen Consumer und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>The queue has messages but delivers none. Another consumer may be its single active consumer.</source>
        <translation>Die Queue enthält Nachrichten, stellt aber keine zu. Möglicherweise ist ein anderer Consumer ihr Single Active Consumer.</translation>
    </message>
    <message>
        <source>The broker&apos;s consumer timeout expired, and it requeued the unacknowledged messages.</source>
        <translation>Das Consumer-Timeout des Brokers ist abgelaufen. Er hat die unbestätigten Nachrichten in die Queue zurückgestellt.</translation>
    </message>
    <message>
        <source>Use a higher rate or fewer messages, or raise the queue&apos;s consumer timeout.</source>
        <translation>Wählen Sie eine höhere Rate oder weniger Nachrichten, oder erhöhen Sie das Consumer-Timeout der Queue.</translation>
    </message>
    <message>
        <source>The broker cancelled the consumer, for example after a leader change.</source>
        <translation>Der Broker hat den Consumer beendet, etwa nach einem Leader-Wechsel.</translation>
    </message>
    <message>
        <source>Check the queue, then refresh.</source>
        <translation>Prüfen Sie die Queue und aktualisieren Sie dann.</translation>
    </message>
    <message>
        <source>The queue was deleted while it was being read.</source>
        <translation>Die Queue wurde während des Lesens gelöscht.</translation>
    </message>
    <message>
        <source>Refresh the queue list.</source>
        <translation>Aktualisieren Sie die Liste der Queues.</translation>
    </message>
    <message>
        <source>Remove that message with another tool. Each further attempt counts as a delivery.</source>
        <translation>Entfernen Sie diese Nachricht mit einem anderen Werkzeug. Jeder weitere Versuch zählt als Zustellung.</translation>
    </message>
    <message>
        <source>The broker returned the message as unroutable.</source>
        <translation>Der Broker hat die Nachricht als nicht zustellbar zurückgegeben.</translation>
    </message>
    <message>
        <source>Check that the destination queue exists.</source>
        <translation>Prüfen Sie, ob die Ziel-Queue existiert.</translation>
    </message>
    <message>
        <source>The destination queue rejected the message. It is full or unavailable.</source>
        <translation>Die Ziel-Queue hat die Nachricht abgelehnt. Sie ist voll oder nicht verfügbar.</translation>
    </message>
    <message>
        <source>Let its consumers catch up, or raise its length limit.</source>
        <translation>Lassen Sie ihre Consumer aufholen, oder erhöhen Sie ihr Längenlimit.</translation>
    </message>
    <message>
        <source>The broker blocks publishing because of a memory or disk alarm.</source>
        <translation>Der Broker blockiert das Senden wegen eines Speicher- oder Festplattenalarms.</translation>
    </message>
    <message>
        <source>Try again when the alarm has cleared.</source>
        <translation>Versuchen Sie es erneut, sobald der Alarm beendet ist.</translation>
    </message>
    <message>
        <source>The properties and headers do not fit in one AMQP frame (%1 bytes).</source>
        <translation>Eigenschaften und Header passen nicht in einen AMQP-Frame (%1 Byte).</translation>
    </message>
    <message>
        <source>Edit the message and shorten or remove a header.</source>
        <translation>Bearbeiten Sie die Nachricht und kürzen oder entfernen Sie einen Header.</translation>
    </message>
    <message>
        <source>The payload exceeds the broker&apos;s maximum message size.</source>
        <translation>Die Payload überschreitet die maximale Nachrichtengröße des Brokers.</translation>
    </message>
    <message>
        <source>Shorten the payload, or raise max_message_size.</source>
        <translation>Kürzen Sie die Payload, oder erhöhen Sie max_message_size.</translation>
    </message>
    <message>
        <source>The broker closed the channel because of one of the messages in flight.</source>
        <translation>Der Broker hat den Channel wegen einer der gerade gesendeten Nachrichten geschlossen.</translation>
    </message>
    <message>
        <source>Send the remaining messages again.</source>
        <translation>Senden Sie die übrigen Nachrichten erneut.</translation>
    </message>
    <message>
        <source>The server at the management URL is not RabbitMQ&apos;s management API.</source>
        <translation>Der Server unter der Management-URL ist nicht die Management-API von RabbitMQ.</translation>
    </message>
    <message>
        <source>Check the port and the path prefix, and that the plugin rabbitmq_management is enabled.</source>
        <translation>Prüfen Sie Port und Pfadpräfix und ob das Plugin rabbitmq_management aktiviert ist.</translation>
    </message>
    <message>
        <source>The management API would change the type of header %1. Nothing was sent.</source>
        <translation>Die Management-API würde den Typ des Headers %1 ändern. Es wurde nichts gesendet.</translation>
    </message>
    <message>
        <source>Make the AMQP port reachable.</source>
        <translation>Machen Sie den AMQP-Port erreichbar.</translation>
    </message>
    <message>
        <source>RabbitMQ needs a username and password (with --url: DLO_USER and DLO_PASSWORD), or a client certificate with amqps://.</source>
        <translation>RabbitMQ benötigt Benutzername und Passwort (bei --url: DLO_USER und DLO_PASSWORD) oder ein Client-Zertifikat mit amqps://.</translation>
    </message>
    <message>
        <source>Enter them in the connection settings.</source>
        <translation>Geben Sie sie in den Verbindungseinstellungen ein.</translation>
    </message>
    <message>
        <source>Nothing was purged: the queue has consumers, or their number is unknown, so it may be a live queue. Stop them, or mark the queue as a DLQ.</source>
        <translation>Es wurde nichts gelöscht: Die Queue hat Consumer, oder deren Anzahl ist unbekannt. Sie könnte also in Betrieb sein. Stoppen Sie die Consumer, oder markieren Sie die Queue als DLQ.</translation>
    </message>
    <message>
        <source>Check which applications consume from the queue.</source>
        <translation>Prüfen Sie, welche Anwendungen aus der Queue lesen.</translation>
    </message>
    <message>
        <source>Other vhosts: %1</source>
        <translation>Andere Vhosts: %1</translation>
    </message>
    <message>
        <source>The management API cannot address an empty name, “.” or “..”.</source>
        <translation>Die Management-API kann einen leeren Namen, „.“ oder „..“ nicht adressieren.</translation>
    </message>
    <message>
        <source>A message cannot be decoded, or exceeds the limit of 512 MiB of body or 1 MiB of headers, so the queue cannot be read.</source>
        <translation>Eine Nachricht kann nicht dekodiert werden oder überschreitet das Limit von 512 MiB Body oder 1 MiB Headern. Deshalb kann die Queue nicht gelesen werden.</translation>
    </message>
    <message>
        <source>The server is LavinMQ, which is not supported.</source>
        <translation>Der Server ist LavinMQ und wird nicht unterstützt.</translation>
    </message>
    <message>
        <source>The checks before a redrive are made for RabbitMQ. Use LavinMQ&apos;s own tools.</source>
        <translation>Die Prüfungen vor einem Redrive sind für RabbitMQ gemacht. Verwenden Sie die Werkzeuge von LavinMQ.</translation>
    </message>
    <message>
        <source>Check that the broker is running, and the port in the URL.</source>
        <translation>Prüfen Sie, ob der Broker läuft und der Port in der URL stimmt.</translation>
    </message>
    <message>
        <source>A gateway decodes the slash in the vhost or queue name, so the management API cannot be asked to do this.</source>
        <translation>Ein Gateway dekodiert den Schrägstrich im Namen des Vhosts oder der Queue. Daher ist dies über die Management-API nicht möglich.</translation>
    </message>
    <message>
        <source>Use a management URL without the gateway, or have the gateway pass the path unchanged.</source>
        <translation>Verwenden Sie eine Management-URL ohne das Gateway, oder lassen Sie das Gateway den Pfad unverändert weitergeben.</translation>
    </message>
</context>
<context>
    <name>RabbitForecast</name>
    <message>
        <source>RabbitMQ does not report how far the consumers of a stream have read</source>
        <translation>RabbitMQ meldet nicht, wie weit die Consumer eines Streams gelesen haben</translation>
    </message>
    <message>
        <source>Check the consumer&apos;s log before you resume the run.</source>
        <translation>Prüfen Sie das Log des Consumers, bevor Sie den Lauf fortsetzen.</translation>
    </message>
    <message>
        <source>RabbitMQ&apos;s statistics have no delivery and acknowledgement counts</source>
        <translation>die Statistiken von RabbitMQ enthalten keine Zähler für Zustellungen und Bestätigungen</translation>
    </message>
    <message>
        <source>Turn on its metrics collector and message rates, or check the consumer&apos;s log before you resume the run.</source>
        <translation>Schalten Sie den Metrics Collector und die Nachrichtenraten ein, oder prüfen Sie das Log des Consumers, bevor Sie den Lauf fortsetzen.</translation>
    </message>
    <message>
        <source>RabbitMQ&apos;s statistics are a few seconds late</source>
        <translation>die Statistiken von RabbitMQ sind einige Sekunden verzögert</translation>
    </message>
    <message>
        <source>the consumer may acknowledge a message before it processes it</source>
        <translation>der Consumer bestätigt eine Nachricht möglicherweise, bevor er sie verarbeitet</translation>
    </message>
    <message numerus="yes">
        <source>A message is assumed to fail within %n second(s) of its acknowledgement.</source>
        <translation>
            <numerusform>Es wird angenommen, dass eine Nachricht spätestens %n Sekunde nach ihrer Bestätigung fehlschlägt.</numerusform>
            <numerusform>Es wird angenommen, dass eine Nachricht spätestens %n Sekunden nach ihrer Bestätigung fehlschlägt.</numerusform>
        </translation>
    </message>
    <message>
        <source>other messages that enter a delay queue at the same time cannot be told from the canary</source>
        <translation>andere Nachrichten, die gleichzeitig in eine Delay-Queue gelangen, sind vom Canary nicht zu unterscheiden</translation>
    </message>
    <message numerus="yes">
        <source>A message that enters a shared delay queue while the canary is being processed is taken for a retry, and a long delay pauses the run. If that queue is busy, retries are assumed to end within %n second(s).</source>
        <translation>
            <numerusform>Gelangt während der Verarbeitung des Canary eine Nachricht in eine gemeinsame Delay-Queue, gilt sie als Wiederholung, und eine lange Verzögerung pausiert den Lauf. Ist diese Queue stark genutzt, wird angenommen, dass Wiederholungen innerhalb von %n Sekunde enden.</numerusform>
            <numerusform>Gelangt während der Verarbeitung des Canary eine Nachricht in eine gemeinsame Delay-Queue, gilt sie als Wiederholung, und eine lange Verzögerung pausiert den Lauf. Ist diese Queue stark genutzt, wird angenommen, dass Wiederholungen innerhalb von %n Sekunden enden.</numerusform>
        </translation>
    </message>
    <message>
        <source>a busy queue does not show which messages its consumers still hold</source>
        <translation>eine stark genutzte Queue zeigt nicht, welche Nachrichten ihre Consumer noch halten</translation>
    </message>
    <message numerus="yes">
        <source>Unless the queue is seen empty, a message is assumed to fail within %n second(s).</source>
        <translation>
            <numerusform>Solange die Queue nicht leer ist, wird angenommen, dass eine Nachricht innerhalb von %n Sekunde fehlschlägt.</numerusform>
            <numerusform>Solange die Queue nicht leer ist, wird angenommen, dass eine Nachricht innerhalb von %n Sekunden fehlschlägt.</numerusform>
        </translation>
    </message>
    <message>
        <source>The queue has priorities, so the canary waits until no message is ready.</source>
        <translation>Die Queue hat Prioritäten, daher wartet der Canary, bis keine Nachricht mehr bereitsteht.</translation>
    </message>
    <message>
        <source>RabbitMQ&apos;s statistics have no acknowledgement counts (the metrics collector or message rates are off), so the queue must be seen empty.</source>
        <translation>Die Statistiken von RabbitMQ zählen keine Bestätigungen (Metrics Collector oder Nachrichtenraten sind aus), daher muss die Queue einmal leer sein.</translation>
    </message>
    <message>
        <source>that is the queue&apos;s retry time</source>
        <translation>das ist die Wiederholungszeit der Queue</translation>
    </message>
    <message>
        <source>If its consumer takes longer or gives up sooner, set the queue&apos;s retry time.</source>
        <translation>Wenn ihr Consumer länger braucht oder früher aufgibt, legen Sie die Wiederholungszeit der Queue fest.</translation>
    </message>
</context>
<context>
    <name>RabbitPreview</name>
    <message>
        <source>The bindings of the original exchange “%1” could not be read.</source>
        <translation>Die Bindings des ursprünglichen Exchange „%1“ konnten nicht gelesen werden.</translation>
    </message>
    <message>
        <source>This user may not write to the original exchange “%1”.</source>
        <translation>Dieser Benutzer darf nicht in den ursprünglichen Exchange „%1“ schreiben.</translation>
    </message>
    <message>
        <source>The original exchange “%1” may not deliver to “%2” alone.</source>
        <translation>Der ursprüngliche Exchange „%1“ liefert möglicherweise nicht allein an „%2“.</translation>
    </message>
    <message>
        <source>Publishing needs write permission on “%1”.</source>
        <translation>Das Veröffentlichen erfordert die Schreibberechtigung für „%1“.</translation>
    </message>
    <message>
        <source>The DLQ is not in the order of the messages&apos; timestamps.</source>
        <translation>Die DLQ folgt nicht den Zeitstempeln der Nachrichten.</translation>
    </message>
    <message numerus="yes">
        <source>A renewal or restore moved %Ln message(s) to the end of the DLQ.</source>
        <translation>
            <numerusform>Eine Erneuerung oder Wiederherstellung hat %Ln Nachricht ans Ende der DLQ verschoben.</numerusform>
            <numerusform>Eine Erneuerung oder Wiederherstellung hat %Ln Nachrichten ans Ende der DLQ verschoben.</numerusform>
        </translation>
    </message>
    <message>
        <source>The exchange and routing key are kept in x-dlo-* headers.</source>
        <translation>Exchange und Routing-Key werden in x-dlo-*-Headern gespeichert.</translation>
    </message>
    <message>
        <source>They reach more queues.</source>
        <translation>Sie erreichen mehr Queues.</translation>
    </message>
    <message>
        <source>They may be lost.</source>
        <translation>Sie können verloren gehen.</translation>
    </message>
    <message>
        <source>They would be routed nowhere.</source>
        <translation>Sie würden nirgendwohin geroutet.</translation>
    </message>
    <message>
        <source>It has no dead-letter exchange.</source>
        <translation>Die Queue hat keinen Dead-Letter-Exchange.</translation>
    </message>
</context>
<context>
    <name>RemovalCheck</name>
    <message numerus="yes">
        <source>The trash will not keep %Ln payload(s): encrypted, possibly encrypted, or not provided by the broker.</source>
        <translation>
            <numerusform>%Ln Payload wird nicht im Papierkorb aufbewahrt: verschlüsselt, möglicherweise verschlüsselt oder vom Broker nicht geliefert.</numerusform>
            <numerusform>%Ln Payloads werden nicht im Papierkorb aufbewahrt: verschlüsselt, möglicherweise verschlüsselt oder vom Broker nicht geliefert.</numerusform>
        </translation>
    </message>
    <message>
        <source>Then the original is marked as redriven. It stays on the broker.</source>
        <translation>Danach wird das Original als zurückgeführt markiert. Es bleibt auf dem Broker.</translation>
    </message>
    <message>
        <source>Then the original is deleted. If that fails, it stays in the DLQ.</source>
        <translation>Danach wird das Original gelöscht. Schlägt das fehl, bleibt es in der DLQ.</translation>
    </message>
</context>
<context>
    <name>RepeatFailureCheck</name>
    <message>
        <source>That was so when the DLQ was last read.</source>
        <translation>So war es, als die DLQ zuletzt gelesen wurde.</translation>
    </message>
    <message>
        <source>Its DLQ is turned off.</source>
        <translation>Die DLQ der Queue ist abgeschaltet.</translation>
    </message>
    <message>
        <source>It has no redrive policy, so the message stays there until it expires.</source>
        <translation>Die Queue hat keine Redrive-Richtlinie, daher bleibt die Nachricht dort, bis sie abläuft.</translation>
    </message>
    <message>
        <source>Symfony Messenger discards a message that fails with its SentToFailureTransportStamp. Let the redrive reset the retry state, or use messenger:failed:retry.</source>
        <translation>Symfony Messenger verwirft eine Nachricht, die mit ihrem SentToFailureTransportStamp fehlschlägt. Lassen Sie den Redrive den Wiederholungszustand zurücksetzen oder verwenden Sie messenger:failed:retry.</translation>
    </message>
    <message>
        <source>The DLQ has new messages.</source>
        <translation>Die DLQ hat neue Nachrichten.</translation>
    </message>
    <message>
        <source>The DLQ has not been read since.</source>
        <translation>Die DLQ wurde seitdem nicht gelesen.</translation>
    </message>
</context>
<context>
    <name>SampleLoader</name>
    <message>
        <source>The file has no message that can be decoded as JSON.</source>
        <translation>Die Datei enthält keine Nachricht, die sich als JSON dekodieren lässt.</translation>
    </message>
</context>
<context>
    <name>SaveFile</name>
    <message>
        <source>A file name cannot contain &quot;%1&quot;</source>
        <translation>Ein Dateiname darf „%1“ nicht enthalten</translation>
    </message>
    <message>
        <source>The file is open in another program</source>
        <translation>Die Datei ist in einem anderen Programm geöffnet</translation>
    </message>
</context>
<context>
    <name>SchemaMatch</name>
    <message>
        <source>The payload was written with another schema than the queue&apos;s file. Its fingerprint is %1.</source>
        <translation>Die Payload wurde mit einem anderen Schema als der Datei der Queue geschrieben. Sein Fingerabdruck ist %1.</translation>
    </message>
    <message>
        <source>The payload was written with schema %1, and the queue&apos;s file is schema %2.</source>
        <translation>Die Payload wurde mit Schema %1 geschrieben, die Datei der Queue ist Schema %2.</translation>
    </message>
    <message>
        <source>The messages name the schemas %1. Give the ID of the queue&apos;s schema file, or a Schema Registry URL.</source>
        <translation>Die Nachrichten nennen die Schemas %1. Geben Sie die ID der Schemadatei der Queue oder eine Schema-Registry-URL an.</translation>
    </message>
</context>
<context>
    <name>SecretCommandText</name>
    <message>
        <source>The secret command “%1” could not be started.</source>
        <translation>Der Secret-Befehl „%1“ konnte nicht gestartet werden.</translation>
    </message>
    <message>
        <source>The secret command did not finish in time.</source>
        <translation>Der Secret-Befehl wurde nicht rechtzeitig fertig.</translation>
    </message>
    <message>
        <source>The secret command failed.</source>
        <translation>Der Secret-Befehl ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>The secret command must print the secret alone, on one line.</source>
        <translation>Der Secret-Befehl darf nur das Secret ausgeben, in einer Zeile.</translation>
    </message>
</context>
<context>
    <name>SendErrorTr</name>
    <message>
        <source>The queue “%1” is full or is rejecting messages. The message was not added.</source>
        <translation>Die Queue „%1“ ist voll oder lehnt Nachrichten ab. Die Nachricht wurde nicht hinzugefügt.</translation>
    </message>
    <message>
        <source>Wait for its consumers to catch up, or raise its length limit.</source>
        <translation>Warten Sie, bis ihre Consumer aufgeholt haben, oder erhöhen Sie ihr Längenlimit.</translation>
    </message>
    <message>
        <source>The queue “%1” does not exist in this vhost.</source>
        <translation>Die Queue „%1“ existiert in diesem Vhost nicht.</translation>
    </message>
    <message>
        <source>Choose another destination, or create the queue.</source>
        <translation>Wählen Sie ein anderes Ziel, oder legen Sie die Queue an.</translation>
    </message>
    <message>
        <source>This user has no write permission on amq.default, and no other writable exchange is known to route only to “%1”.</source>
        <translation>Dieser Benutzer hat kein Schreibrecht auf amq.default, und es ist kein anderer beschreibbarer Exchange bekannt, der nur zu „%1“ routet.</translation>
    </message>
    <message>
        <source>Grant write permission on amq.default, or bind the queue to a writable exchange with a routing key of its own.</source>
        <translation>Erteilen Sie das Schreibrecht auf amq.default, oder binden Sie die Queue mit einem eigenen Routing-Key an einen beschreibbaren Exchange.</translation>
    </message>
    <message>
        <source>The expiration property must be a whole number of milliseconds, from 1 to ten years.</source>
        <translation>Die Eigenschaft expiration muss eine ganze Zahl von Millisekunden sein, von 1 bis zehn Jahre.</translation>
    </message>
    <message>
        <source>Correct or remove the property.</source>
        <translation>Korrigieren oder entfernen Sie die Eigenschaft.</translation>
    </message>
    <message>
        <source>The chosen exchange and routing key do not lead to “%1”.</source>
        <translation>Der gewählte Exchange und Routing-Key führen nicht zu „%1“.</translation>
    </message>
    <message>
        <source>Choose another exchange, routing key or queue.</source>
        <translation>Wählen Sie einen anderen Exchange oder Routing-Key oder eine andere Queue.</translation>
    </message>
    <message>
        <source>This user may not publish to “%1” with this routing key.</source>
        <translation>Dieser Benutzer darf mit diesem Routing-Key nicht in „%1“ veröffentlichen.</translation>
    </message>
    <message>
        <source>The chosen exchange and routing key also lead back into the DLQ.</source>
        <translation>Der gewählte Exchange und Routing-Key führen auch zurück in die DLQ.</translation>
    </message>
    <message>
        <source>One of the queues that the exchange reaches has rejected the message. The others may have it.</source>
        <translation>Eine der Queues, die der Exchange erreicht, hat die Nachricht abgelehnt. Die anderen können sie erhalten haben.</translation>
    </message>
</context>
<context>
    <name>SettingsObject</name>
    <message>
        <source>Expected a JSON object.</source>
        <translation>Erwartet wird ein JSON-Objekt.</translation>
    </message>
    <message>
        <source>This value is not supported (%1).</source>
        <translation>Dieser Wert wird nicht unterstützt (%1).</translation>
    </message>
    <message>
        <source>Expected an array named “%1”.</source>
        <translation>Erwartet wird ein Array namens „%1“.</translation>
    </message>
    <message>
        <source>“%1” is not a known setting.</source>
        <translation>„%1“ ist keine bekannte Einstellung.</translation>
    </message>
    <message>
        <source>Did you mean “%1”?</source>
        <translation>Meinten Sie „%1“?</translation>
    </message>
    <message>
        <source>“%1” occurs twice.</source>
        <translation>„%1“ kommt zweimal vor.</translation>
    </message>
</context>
<context>
    <name>SignInText</name>
    <message>
        <source>Enter only the names of the headers, without their values.</source>
        <translation>Geben Sie nur die Namen der Header ein, ohne ihre Werte.</translation>
    </message>
    <message>
        <source>The header %1 is already in use.</source>
        <translation>Der Header %1 wird bereits verwendet.</translation>
    </message>
    <message>
        <source>Enter a header name, or a header such as “Cookie: session={secret}”.</source>
        <translation>Geben Sie einen Header-Namen oder einen Header wie „Cookie: session={secret}“ ein.</translation>
    </message>
    <message>
        <source>The secret command is empty or has an unclosed quote.</source>
        <translation>Der Secret-Befehl ist leer oder enthält ein nicht geschlossenes Anführungszeichen.</translation>
    </message>
    <message>
        <source>The secret command runs without a shell. Put a pipeline in a script.</source>
        <translation>Der Secret-Befehl läuft ohne Shell. Schreiben Sie eine Pipeline in ein Skript.</translation>
    </message>
    <message>
        <source>%1 does not support the option %2.</source>
        <translation>%1 unterstützt die Option %2 nicht.</translation>
    </message>
    <message>
        <source>Enter the secret command that gives the header its value.</source>
        <translation>Geben Sie den Secret-Befehl ein, der den Wert des Headers liefert.</translation>
    </message>
    <message>
        <source>The secret command needs authentication with a password or token, or a header to fill.</source>
        <translation>Der Secret-Befehl benötigt eine Authentifizierung mit Passwort oder Token oder einen Header, den er füllt.</translation>
    </message>
    <message>
        <source>Give the secret command&apos;s program by its full path, or by its name alone.</source>
        <translation>Geben Sie das Programm des Secret-Befehls mit vollständigem Pfad oder nur mit seinem Namen an.</translation>
    </message>
</context>
<context>
    <name>SqsDescriptor</name>
    <message>
        <source>Enter a region or an endpoint URL.</source>
        <translation>Geben Sie eine Region oder Endpunkt-URL ein.</translation>
    </message>
    <message>
        <source>AWS profile or environment</source>
        <translation>AWS-Profil oder -Umgebung</translation>
    </message>
    <message>
        <source>Access key</source>
        <translation>Zugriffsschlüssel</translation>
    </message>
    <message>
        <source>Secret access &amp;key:</source>
        <translation>G&amp;eheimer Schlüssel:</translation>
    </message>
    <message>
        <source>Access key &amp;ID:</source>
        <translation>Zugriffsschlüssel-&amp;ID:</translation>
    </message>
    <message>
        <source>Enter the access key ID.</source>
        <translation>Geben Sie die Zugriffsschlüssel-ID ein.</translation>
    </message>
    <message>
        <source>Re&amp;gion:</source>
        <translation>Re&amp;gion:</translation>
    </message>
    <message>
        <source>Pro&amp;file:</source>
        <translation>Pro&amp;fil:</translation>
    </message>
    <message>
        <source>A profile from this computer&apos;s AWS config and credentials files</source>
        <translation>Ein Profil aus den AWS-Dateien „config“ und „credentials“ dieses Computers</translation>
    </message>
    <message>
        <source>Account:</source>
        <translation>Konto:</translation>
    </message>
    <message>
        <source>&amp;Queues:</source>
        <translation>&amp;Queues:</translation>
    </message>
    <message>
        <source>Names, URLs or ARNs, separated by spaces or commas</source>
        <translation>Namen, URLs oder ARNs, durch Leerzeichen oder Kommas getrennt</translation>
    </message>
    <message>
        <source>Only needed if queues cannot be listed</source>
        <translation>Nur nötig, wenn Queues nicht auflistbar sind</translation>
    </message>
    <message>
        <source>This connection is bound to AWS account %1, but the credentials belong to account %2.</source>
        <translation>Diese Verbindung ist an das AWS-Konto %1 gebunden, die Zugangsdaten gehören aber zum Konto %2.</translation>
    </message>
    <message>
        <source>Use credentials for the bound account, or edit the connection and rebind it.</source>
        <translation>Verwenden Sie Zugangsdaten des gebundenen Kontos oder bearbeiten Sie die Verbindung und binden Sie sie neu.</translation>
    </message>
    <message>
        <source>This connection is bound to AWS account %1, and the account of the credentials could not be determined.</source>
        <translation>Diese Verbindung ist an das AWS-Konto %1 gebunden, und das Konto der Zugangsdaten konnte nicht ermittelt werden.</translation>
    </message>
    <message>
        <source>Allow ListQueues or make STS reachable, or edit the connection and rebind it.</source>
        <translation>Erlauben Sie ListQueues, machen Sie STS erreichbar oder bearbeiten Sie die Verbindung und binden Sie sie neu.</translation>
    </message>
    <message>
        <source>The queue URL belongs to AWS account %1, not to this connection&apos;s account. To use a queue in another account, give its ARN.</source>
        <translation>Die Queue-URL gehört zum AWS-Konto %1, nicht zum Konto dieser Verbindung. Geben Sie für eine Queue in einem anderen Konto den ARN an.</translation>
    </message>
    <message>
        <source>The message was not sent: message group and deduplication IDs must be 1 to 128 ASCII letters, digits or punctuation marks.</source>
        <translation>Die Nachricht wurde nicht gesendet: Nachrichtengruppen- und Deduplizierungs-IDs müssen aus 1 bis 128 ASCII-Buchstaben, Ziffern oder Satzzeichen bestehen.</translation>
    </message>
    <message>
        <source>The message could not be received: others in its FIFO message group are ahead of it. Nothing was deleted.</source>
        <translation>Die Nachricht konnte nicht empfangen werden: Andere ihrer FIFO-Nachrichtengruppe stehen vor ihr. Es wurde nichts gelöscht.</translation>
    </message>
    <message>
        <source>Try again later.</source>
        <translation>Versuchen Sie es später erneut.</translation>
    </message>
    <message>
        <source>The queue is in a region or account that this connection cannot access.</source>
        <translation>Die Queue liegt in einer Region oder einem Konto, auf das diese Verbindung nicht zugreifen kann.</translation>
    </message>
    <message>
        <source>Add a connection for that region.</source>
        <translation>Fügen Sie eine Verbindung für diese Region hinzu.</translation>
    </message>
    <message>
        <source>Checksum mismatch: a message was altered in transit.</source>
        <translation>Prüfsummenfehler: Eine Nachricht wurde bei der Übertragung verändert.</translation>
    </message>
    <message>
        <source>The request was rejected by something other than the broker, possibly a proxy.</source>
        <translation>Die Anfrage wurde zurückgewiesen, aber nicht vom Broker, sondern möglicherweise von einem Proxy.</translation>
    </message>
    <message>
        <source>Check the address and the proxy.</source>
        <translation>Prüfen Sie die Adresse und den Proxy.</translation>
    </message>
    <message>
        <source>Invalid region. Example: eu-central-1.</source>
        <translation>Ungültige Region. Beispiel: eu-central-1.</translation>
    </message>
    <message>
        <source>The broker rejects requests because this computer&apos;s clock is %1 minutes behind the broker&apos;s.</source>
        <translation>Der Broker weist Anfragen zurück, weil die Uhr dieses Computers ihm gegenüber %1 Minuten nachgeht.</translation>
    </message>
    <message>
        <source>The broker rejects requests because this computer&apos;s clock is %1 minutes ahead of the broker&apos;s.</source>
        <translation>Der Broker weist Anfragen zurück, weil die Uhr dieses Computers ihm gegenüber %1 Minuten vorgeht.</translation>
    </message>
    <message>
        <source>Correct the clock, then reconnect.</source>
        <translation>Stellen Sie die Uhr und verbinden Sie sich erneut.</translation>
    </message>
    <message>
        <source>No region is set.</source>
        <translation>Es ist keine Region festgelegt.</translation>
    </message>
    <message>
        <source>Enter the region in the connection settings.</source>
        <translation>Geben Sie die Region in den Verbindungseinstellungen an.</translation>
    </message>
    <message>
        <source>Queue prefi&amp;x:</source>
        <translation>Queue-Präfi&amp;x:</translation>
    </message>
    <message>
        <source>List only queues whose names start with this text (case-sensitive)</source>
        <translation>Nur Queues auflisten, deren Name mit diesem Text beginnt (Groß- und Kleinschreibung beachten)</translation>
    </message>
    <message>
        <source>All queues</source>
        <translation>Alle Queues</translation>
    </message>
    <message>
        <source>A queue prefix has up to 80 characters: A–Z, a–z, 0–9, hyphens, underscores or periods.</source>
        <translation>Ein Queue-Präfix hat bis zu 80 Zeichen: A–Z, a–z, 0–9, Bindestriche, Unterstriche oder Punkte.</translation>
    </message>
</context>
<context>
    <name>SqsDump</name>
    <message>
        <source>An SQS message needs a string “Body”, and a “DataType” and a value for each message attribute.</source>
        <translation>Eine SQS-Nachricht braucht einen String „Body“ und für jedes Nachrichtenattribut einen „DataType“ und einen Wert.</translation>
    </message>
</context>
<context>
    <name>SqsPermissions</name>
    <message>
        <source>The credentials lack the permission %1.</source>
        <translation>Den Zugangsdaten fehlt die Berechtigung %1.</translation>
    </message>
    <message>
        <source>The credentials lack the permission %1 on the KMS key of queue “%2”.</source>
        <translation>Den Zugangsdaten fehlt die Berechtigung %1 für den KMS-Schlüssel der Queue „%2“.</translation>
    </message>
    <message>
        <source>The credentials lack the permission %1 on queue “%2”.</source>
        <translation>Den Zugangsdaten fehlt die Berechtigung %1 für die Queue „%2“.</translation>
    </message>
    <message>
        <source>%1 Response: “%2”</source>
        <translation>%1 Antwort: „%2“</translation>
    </message>
    <message>
        <source>Allow it in the IAM policy, or add the queues to the connection by name.</source>
        <translation>Erlauben Sie die Aktion in der IAM-Richtlinie, oder fügen Sie die Queues der Verbindung mit ihrem Namen hinzu.</translation>
    </message>
    <message>
        <source>Allow it in the IAM policy and the key policy.</source>
        <translation>Erlauben Sie die Aktion in der IAM-Richtlinie und in der Schlüsselrichtlinie.</translation>
    </message>
    <message>
        <source>Allow it in the IAM policy or the queue policy.</source>
        <translation>Erlauben Sie die Aktion in der IAM-Richtlinie oder in der Richtlinie der Queue.</translation>
    </message>
</context>
<context>
    <name>StepText</name>
    <message>
        <source>Replace the whole payload</source>
        <translation>Ganze Payload ersetzen</translation>
    </message>
    <message>
        <source>Apply JSON Merge Patch</source>
        <translation>JSON Merge Patch anwenden</translation>
    </message>
    <message>
        <source>Take %1 from a CSV file, by %2</source>
        <translation>%1 anhand von %2 aus einer CSV-Datei übernehmen</translation>
    </message>
    <message>
        <source>Change %1 from %2 to %3</source>
        <translation>%1 von %2 in %3 ändern</translation>
    </message>
    <message>
        <source>Set %1 to %2</source>
        <translation>%1 auf %2 setzen</translation>
    </message>
    <message>
        <source>Add %1 as %2 where it is missing</source>
        <translation>%1 mit %2 ergänzen, wo es fehlt</translation>
    </message>
    <message>
        <source>Remove %1 where it is %2</source>
        <translation>%1 entfernen, wo es %2 ist</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>Replace %1 with its part %2</source>
        <translation>%1 durch den Teil %2 ersetzen</translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <translation>%1 in %2 umbenennen</translation>
    </message>
    <message>
        <source>Move %1 to %2</source>
        <translation>%1 nach %2 verschieben</translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more step(s)</source>
        <translation>
            <numerusform>und %Ln weiterer Schritt</numerusform>
            <numerusform>und %Ln weitere Schritte</numerusform>
        </translation>
    </message>
    <message>
        <source>the payload</source>
        <translation>Payload</translation>
    </message>
    <message>
        <source>(root)</source>
        <translation>(Wurzel)</translation>
    </message>
    <message>
        <source>%1: %2 → %3, only where it is %2</source>
        <translation>%1: %2 → %3, nur wo der Wert %2 ist</translation>
    </message>
    <message>
        <source>%1: %2 → %3, only where it has the old value</source>
        <translation>%1: %2 → %3, nur wo der alte Wert steht</translation>
    </message>
    <message>
        <source>%1: add %2, never overwriting a value</source>
        <translation>%1: %2 hinzufügen, ohne einen Wert zu überschreiben</translation>
    </message>
    <message>
        <source>%1: remove, only where it is %2</source>
        <translation>%1: entfernen, nur wo der Wert %2 ist</translation>
    </message>
    <message>
        <source>%1: rename to %2, only where that name is free</source>
        <translation>%1: in %2 umbenennen, nur wo dieser Name frei ist</translation>
    </message>
    <message>
        <source>%1: copy to %2</source>
        <translation>%1: nach %2 kopieren</translation>
    </message>
    <message>
        <source>%1: remove, whatever its value</source>
        <translation>%1: unabhängig vom Wert entfernen</translation>
    </message>
    <message>
        <source>Only where %1 is %2</source>
        <translation>Nur wo %1 den Wert %2 hat</translation>
    </message>
    <message>
        <source>Apply JSON Patch</source>
        <translation>JSON Patch anwenden</translation>
    </message>
    <message>
        <source>Replace %2 with %3 in %1</source>
        <translation>%2 in %1 durch %3 ersetzen</translation>
    </message>
    <message>
        <source>Replace matches of %2 with %3 in %1</source>
        <translation>Treffer von %2 in %1 durch %3 ersetzen</translation>
    </message>
    <message>
        <source>ISO 8601 in UTC</source>
        <translation>ISO 8601 in UTC</translation>
    </message>
    <message>
        <source>ISO 8601 without a zone</source>
        <translation>ISO 8601 ohne Zeitzone</translation>
    </message>
    <message>
        <source>Unix seconds</source>
        <translation>Unix-Sekunden</translation>
    </message>
    <message>
        <source>Unix milliseconds</source>
        <translation>Unix-Millisekunden</translation>
    </message>
    <message>
        <source>Unix microseconds</source>
        <translation>Unix-Mikrosekunden</translation>
    </message>
    <message>
        <source>Unix nanoseconds</source>
        <translation>Unix-Nanosekunden</translation>
    </message>
    <message>
        <source>Write %1 as %2</source>
        <translation>%1 als %2 schreiben</translation>
    </message>
    <message>
        <source>%1, read as %2</source>
        <translation>%1, gelesen als %2</translation>
    </message>
    <message>
        <source>%1 (%2 if it has no zone)</source>
        <translation>%1 (ohne Zeitzone gilt %2)</translation>
    </message>
    <message>
        <source>Write %1 as a number, reading a decimal comma</source>
        <translation>%1 mit Dezimalkomma lesen und als Zahl schreiben</translation>
    </message>
    <message>
        <source>Write %1 as a number</source>
        <translation>%1 als Zahl schreiben</translation>
    </message>
    <message>
        <source>Write %1 as text</source>
        <translation>%1 als Text schreiben</translation>
    </message>
    <message>
        <source>Write %1 in upper case</source>
        <translation>%1 in Großbuchstaben schreiben</translation>
    </message>
    <message>
        <source>Write %1 in lower case</source>
        <translation>%1 in Kleinbuchstaben schreiben</translation>
    </message>
    <message>
        <source>Trim the white space around %1</source>
        <translation>Leerraum um %1 entfernen</translation>
    </message>
    <message>
        <source>Write %1 as true or false</source>
        <translation>%1 als true oder false schreiben</translation>
    </message>
    <message>
        <source>Divide %1 by %2</source>
        <translation>%1 durch %2 teilen</translation>
    </message>
    <message>
        <source>Multiply %1 by %2</source>
        <translation>%1 mit %2 multiplizieren</translation>
    </message>
    <message>
        <source>%1 where it has a decimal point</source>
        <translation>%1, wo es einen Dezimalpunkt hat</translation>
    </message>
    <message numerus="yes">
        <source>Round %1 to %n decimal place(s)</source>
        <translation>
            <numerusform>%1 auf %n Nachkommastelle runden</numerusform>
            <numerusform>%1 auf %n Nachkommastellen runden</numerusform>
        </translation>
    </message>
    <message>
        <source>Write %1 as an integer</source>
        <translation>%1 als Ganzzahl schreiben</translation>
    </message>
    <message numerus="yes">
        <source>Cut %1 to %n character(s)</source>
        <translation>
            <numerusform>%1 auf %n Zeichen kürzen</numerusform>
            <numerusform>%1 auf %n Zeichen kürzen</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove the characters %2 from %1</source>
        <translation>Die Zeichen %2 aus %1 entfernen</translation>
    </message>
    <message>
        <source>Spell %1 as one of %2</source>
        <translation>%1 wie einen dieser Werte schreiben: %2</translation>
    </message>
    <message>
        <source>Wrap %1 in an array</source>
        <translation>%1 in ein Array einschließen</translation>
    </message>
    <message>
        <source>Replace %1 with its only element</source>
        <translation>%1 durch das einzige Element ersetzen</translation>
    </message>
    <message>
        <source>Split %1 into an array at %2</source>
        <translation>%1 bei %2 in ein Array aufteilen</translation>
    </message>
    <message>
        <source>Unquote the JSON in %1</source>
        <translation>JSON aus dem String in %1 auspacken</translation>
    </message>
    <message>
        <source>Write %1 as a JSON string</source>
        <translation>%1 als JSON-String schreiben</translation>
    </message>
    <message>
        <source>Begin %1 with %2</source>
        <translation>%1 mit %2 beginnen lassen</translation>
    </message>
    <message>
        <source>End %1 with %2</source>
        <translation>%1 mit %2 enden lassen</translation>
    </message>
    <message>
        <source>Put %1 between %2 and %3</source>
        <translation>%1 zwischen %2 und %3 setzen</translation>
    </message>
    <message>
        <source>Remove the byte order mark</source>
        <translation>Byte Order Mark entfernen</translation>
    </message>
    <message>
        <source>Write NaN, Infinity and undefined as null</source>
        <translation>NaN, Infinity und undefined als null schreiben</translation>
    </message>
    <message>
        <source>Write Python literals as JSON</source>
        <translation>Python-Literale als JSON schreiben</translation>
    </message>
    <message>
        <source>Escape line breaks and control characters in strings</source>
        <translation>Zeilenumbrüche und Steuerzeichen in Strings als Escape-Sequenzen schreiben</translation>
    </message>
    <message>
        <source>Remove trailing commas</source>
        <translation>Überzählige Kommas entfernen</translation>
    </message>
    <message>
        <source>Remove comments</source>
        <translation>Kommentare entfernen</translation>
    </message>
    <message>
        <source>Put keys in quotes</source>
        <translation>Schlüssel in Anführungszeichen setzen</translation>
    </message>
    <message>
        <source>Repair invalid escape sequences</source>
        <translation>Ungültige Escape-Sequenzen reparieren</translation>
    </message>
    <message>
        <source>Remove NUL bytes after the JSON</source>
        <translation>NUL-Bytes nach dem JSON entfernen</translation>
    </message>
    <message>
        <source>No change</source>
        <translation>Keine Änderung</translation>
    </message>
    <message>
        <source>Decoded as %1 and encoded again</source>
        <translation>Als %1 dekodiert und wieder kodiert</translation>
    </message>
</context>
<context>
    <name>TlsFileText</name>
    <message>
        <source>The key does not match the certificate.</source>
        <translation>Der Schlüssel passt nicht zum Zertifikat.</translation>
    </message>
    <message>
        <source>The store is damaged or incomplete.</source>
        <translation>Der Store ist beschädigt oder unvollständig.</translation>
    </message>
    <message>
        <source>The encryption or key type is not supported. Use an RSA or EC key, and AES or 3DES.</source>
        <translation>Die Verschlüsselung oder der Schlüsseltyp wird nicht unterstützt. Verwenden Sie einen RSA- oder EC-Schlüssel und AES oder 3DES.</translation>
    </message>
    <message>
        <source>The password&apos;s iteration count is above the limit of %L1.</source>
        <translation>Die Iterationszahl des Passworts liegt über dem Limit von %L1.</translation>
    </message>
    <message>
        <source>The trust store password is wrong, or the store is damaged.</source>
        <translation>Das Truststore-Passwort ist falsch, oder der Store ist beschädigt.</translation>
    </message>
    <message>
        <source>The trust store password is missing.</source>
        <translation>Das Truststore-Passwort fehlt.</translation>
    </message>
    <message>
        <source>The key store password is wrong, or the store is damaged.</source>
        <translation>Das Keystore-Passwort ist falsch, oder der Store ist beschädigt.</translation>
    </message>
    <message>
        <source>The key store password is missing.</source>
        <translation>Das Keystore-Passwort fehlt.</translation>
    </message>
    <message>
        <source>The key password is wrong.</source>
        <translation>Das Schlüsselpasswort ist falsch.</translation>
    </message>
    <message>
        <source>The private key is encrypted, and the key password is missing.</source>
        <translation>Der private Schlüssel ist verschlüsselt, und das Schlüsselpasswort fehlt.</translation>
    </message>
    <message>
        <source>No valid certificate in PEM, DER, PKCS #12 or JKS format was found.</source>
        <translation>Es wurde kein gültiges Zertifikat im Format PEM, DER, PKCS #12 oder JKS gefunden.</translation>
    </message>
    <message>
        <source>No private key was found. Both a client certificate and its key are required.</source>
        <translation>Es wurde kein privater Schlüssel gefunden. Client-Zertifikat und Schlüssel sind beide erforderlich.</translation>
    </message>
    <message>
        <source>Inline CA certificate: %1</source>
        <translation>Eingebettetes CA-Zertifikat: %1</translation>
    </message>
    <message>
        <source>Inline client key: %1</source>
        <translation>Eingebetteter Client-Schlüssel: %1</translation>
    </message>
    <message>
        <source>Inline client certificate: %1</source>
        <translation>Eingebettetes Client-Zertifikat: %1</translation>
    </message>
</context>
<context>
    <name>Tr</name>
    <message>
        <source>Then choose Resume.</source>
        <translation>Wählen Sie dann „Fortsetzen“.</translation>
    </message>
    <message>
        <source>Log in. %1</source>
        <translation>Melden Sie sich an. %1</translation>
    </message>
    <message>
        <source>Paused: the connection was closed.</source>
        <translation>Pausiert: Die Verbindung wurde geschlossen.</translation>
    </message>
    <message>
        <source>Unlock it. %1</source>
        <translation>Entsperren Sie sie. %1</translation>
    </message>
    <message>
        <source>Stopped. </source>
        <translation>Gestoppt. </translation>
    </message>
    <message>
        <source>Choose another file.</source>
        <translation>Wählen Sie eine andere Datei.</translation>
    </message>
    <message>
        <source>Try again.</source>
        <translation>Versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Choose a file.</source>
        <translation>Wählen Sie eine Datei.</translation>
    </message>
    <message>
        <source>Nothing was saved.</source>
        <translation>Es wurde nichts gespeichert.</translation>
    </message>
    <message>
        <source>Stopped. %1</source>
        <translation>Gestoppt. %1</translation>
    </message>
    <message>
        <source>Choose another name.</source>
        <translation>Wählen Sie einen anderen Namen.</translation>
    </message>
    <message>
        <source>Open the plan again.</source>
        <translation>Öffnen Sie den Plan erneut.</translation>
    </message>
    <message>
        <source>Nothing was sent.</source>
        <translation>Es wurde nichts gesendet.</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>Stop this run and open the plan again.</source>
        <translation>Stoppen Sie diesen Lauf und öffnen Sie den Plan erneut.</translation>
    </message>
    <message>
        <source>Stopped after %1 of %2. No file was written.</source>
        <translation>Nach %1 von %2 gestoppt. Es wurde keine Datei geschrieben.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>name of a rule, what it is about</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Test: %1</source>
        <translation>Test: %1</translation>
    </message>
    <message>
        <source>The file could not be renamed. Earlier history is not shown, and new samples will be lost on exit.</source>
        <translation>Die Datei konnte nicht umbenannt werden. Der bisherige Verlauf wird nicht angezeigt, neue Messwerte gehen beim Beenden verloren.</translation>
    </message>
    <message>
        <source>It was renamed to %1 and a new file was created. Earlier history is not shown.</source>
        <translation>Sie wurde in %1 umbenannt und eine neue Datei angelegt. Der bisherige Verlauf wird nicht angezeigt.</translation>
    </message>
    <message>
        <source>The depth history file is damaged.</source>
        <translation>Die Verlaufsdatei der DLQ-Tiefe ist beschädigt.</translation>
    </message>
    <message>
        <source>The depth history file was written by a newer version of Dead Letter Office.</source>
        <translation>Die Verlaufsdatei der DLQ-Tiefe stammt von einer neueren Version von Dead Letter Office.</translation>
    </message>
    <message>
        <source>The depth history file belongs to another application.</source>
        <translation>Die Verlaufsdatei der DLQ-Tiefe gehört zu einer anderen Anwendung.</translation>
    </message>
    <message>
        <source>The depth history file is in use by another application.</source>
        <translation>Die Verlaufsdatei der DLQ-Tiefe wird von einer anderen Anwendung verwendet.</translation>
    </message>
    <message>
        <source>Earlier history is not shown, and new samples will be lost on exit.</source>
        <translation>Der bisherige Verlauf wird nicht angezeigt, neue Messwerte gehen beim Beenden verloren.</translation>
    </message>
    <message>
        <source>The depth history cannot be saved at the moment.</source>
        <translation>Der Verlauf der DLQ-Tiefe kann derzeit nicht gespeichert werden.</translation>
    </message>
    <message>
        <source>New samples are kept in memory and saved later. Free up disk space: unsaved samples are lost on exit.</source>
        <translation>Neue Messwerte bleiben im Arbeitsspeicher und werden später gespeichert. Geben Sie Speicherplatz frei: Ungespeicherte Messwerte gehen beim Beenden verloren.</translation>
    </message>
    <message>
        <source>The depth history file cannot be read or written.</source>
        <translation>Die Verlaufsdatei der DLQ-Tiefe kann nicht gelesen oder geschrieben werden.</translation>
    </message>
    <message>
        <source>Earlier history is not shown, and new samples will be lost on exit. Check the free disk space and the file&apos;s owner and permissions.</source>
        <translation>Der bisherige Verlauf wird nicht angezeigt, neue Messwerte gehen beim Beenden verloren. Prüfen Sie den freien Speicherplatz sowie Eigentümer und Berechtigungen der Datei.</translation>
    </message>
    <message>
        <source>Server-side redrive completed.</source>
        <translation>Serverseitiger Redrive abgeschlossen.</translation>
    </message>
    <message>
        <source>The redrive is incomplete. Messages already redriven stay in their destination.</source>
        <translation>Der Redrive ist unvollständig. Bereits zurückgesendete Nachrichten bleiben im Ziel.</translation>
    </message>
    <message>
        <source>The broker did not report the outcome of the redrive.</source>
        <translation>Der Broker hat das Ergebnis des Redrives nicht gemeldet.</translation>
    </message>
    <message>
        <source>Check the DLQ for remaining messages.</source>
        <translation>Prüfen Sie die DLQ auf verbliebene Nachrichten.</translation>
    </message>
    <message>
        <source>Save the plan again with the program that created it, or open it in a newer version.</source>
        <translation>Speichern Sie den Plan erneut mit dem Programm, das ihn erstellt hat, oder öffnen Sie ihn mit einer neueren Version.</translation>
    </message>
    <message>
        <source>Cannot open the plan: its patch is invalid. %1</source>
        <translation>Plan kann nicht geöffnet werden: Sein Patch ist ungültig. %1</translation>
    </message>
    <message>
        <source>Cannot open the plan: the unknown field “%1” may affect the run.</source>
        <translation>Plan kann nicht geöffnet werden: Das unbekannte Feld „%1“ könnte den Lauf beeinflussen.</translation>
    </message>
    <message>
        <source>Cannot open the plan: the field “%1” is missing.</source>
        <translation>Plan kann nicht geöffnet werden: Das Feld „%1“ fehlt.</translation>
    </message>
    <message>
        <source>Cannot open the plan: the field “%1” has an invalid value.</source>
        <translation>Plan kann nicht geöffnet werden: Das Feld „%1“ hat einen ungültigen Wert.</translation>
    </message>
    <message>
        <source>Stopped. The file was not opened.</source>
        <translation>Gestoppt. Die Datei wurde nicht geöffnet.</translation>
    </message>
    <message>
        <source>The file is empty.</source>
        <translation>Die Datei ist leer.</translation>
    </message>
    <message>
        <source>The file contains exported messages, not a plan.</source>
        <translation>Die Datei enthält exportierte Nachrichten, keinen Plan.</translation>
    </message>
    <message>
        <source>Use “Import messages…” to publish them to a queue.</source>
        <translation>Veröffentlichen Sie sie mit „Nachrichten importieren…“ in einer Queue.</translation>
    </message>
    <message>
        <source>The file is not a Dead Letter Office plan.</source>
        <translation>Die Datei ist kein Plan von Dead Letter Office.</translation>
    </message>
    <message>
        <source>Cannot open the file: it was created by a newer version of Dead Letter Office.</source>
        <translation>Datei kann nicht geöffnet werden: Sie stammt aus einer neueren Version von Dead Letter Office.</translation>
    </message>
    <message>
        <source>Open it in that version.</source>
        <translation>Öffnen Sie sie mit dieser Version.</translation>
    </message>
    <message>
        <source>Cannot open the file: it is truncated.</source>
        <translation>Datei kann nicht geöffnet werden: Sie ist unvollständig.</translation>
    </message>
    <message>
        <source>Copy it again from its source.</source>
        <translation>Kopieren Sie sie erneut von der Quelle.</translation>
    </message>
    <message>
        <source>Cannot open the plan: it is damaged or was modified%1. Partial plans are not run.</source>
        <translation>Plan kann nicht geöffnet werden: Er ist beschädigt oder wurde verändert%1. Teile eines Plans werden nicht ausgeführt.</translation>
    </message>
    <message>
        <source>Copy it again from its source, or create a new plan.</source>
        <translation>Kopieren Sie ihn erneut von der Quelle oder erstellen Sie einen neuen Plan.</translation>
    </message>
    <message>
        <source>Cannot open the file: it changed while being read.</source>
        <translation>Datei kann nicht geöffnet werden: Sie wurde während des Lesens geändert.</translation>
    </message>
    <message>
        <source>The path is a folder.</source>
        <translation>Der Pfad ist ein Ordner.</translation>
    </message>
    <message>
        <source>Cannot open the file: %1</source>
        <translation>Datei kann nicht geöffnet werden: %1</translation>
    </message>
    <message>
        <source>Check the file or choose another.</source>
        <translation>Prüfen Sie die Datei oder wählen Sie eine andere.</translation>
    </message>
    <message numerus="yes">
        <source>Plan saved with %Ln message(s).</source>
        <translation>
            <numerusform>Plan mit %Ln Nachricht gespeichert.</numerusform>
            <numerusform>Plan mit %Ln Nachrichten gespeichert.</numerusform>
        </translation>
    </message>
    <message>
        <source>The file already exists. %1</source>
        <translation>Die Datei existiert bereits. %1</translation>
    </message>
    <message>
        <source>Choose another name or select “Replace the existing file”.</source>
        <translation>Wählen Sie einen anderen Namen oder aktivieren Sie „Vorhandene Datei ersetzen“.</translation>
    </message>
    <message>
        <source>This plan reads its messages from that file. %1</source>
        <translation>Dieser Plan liest seine Nachrichten aus dieser Datei. %1</translation>
    </message>
    <message>
        <source>The path is a folder. %1</source>
        <translation>Der Pfad ist ein Ordner. %1</translation>
    </message>
    <message>
        <source>Add a file name.</source>
        <translation>Ergänzen Sie einen Dateinamen.</translation>
    </message>
    <message>
        <source>The source file has changed since it was opened. %1</source>
        <translation>Die Quelldatei wurde seit dem Öffnen geändert. %1</translation>
    </message>
    <message>
        <source>Could not write the file: %1. %2</source>
        <translation>Die Datei konnte nicht geschrieben werden: %1. %2</translation>
    </message>
    <message>
        <source>Fix the cause, or save elsewhere.</source>
        <translation>Beheben Sie die Ursache oder speichern Sie an einem anderen Ort.</translation>
    </message>
    <message>
        <source>Split it into smaller plans.</source>
        <translation>Teilen Sie ihn in kleinere Pläne auf.</translation>
    </message>
    <message>
        <source>Cannot open the plan: it deletes dead letters on a different broker, %1.</source>
        <translation>Plan kann nicht geöffnet werden: Er löscht Dead Letters auf einem anderen Broker, %1.</translation>
    </message>
    <message>
        <source>Switch to that connection and open the plan again.</source>
        <translation>Wechseln Sie zu dieser Verbindung und öffnen Sie den Plan erneut.</translation>
    </message>
    <message>
        <source>The file contains no usable messages.</source>
        <translation>Die Datei enthält keine verwendbaren Nachrichten.</translation>
    </message>
    <message>
        <source>Nothing was sent: the DLQ is being purged.</source>
        <translation>Es wurde nichts gesendet: Die DLQ wird gerade geleert.</translation>
    </message>
    <message>
        <source>Wait for the purge to finish, then refresh.</source>
        <translation>Warten Sie, bis das Leeren beendet ist, und aktualisieren Sie dann.</translation>
    </message>
    <message>
        <source>Nothing was sent: could not save the plan, which is required for crash recovery. %1</source>
        <translation>Es wurde nichts gesendet: Der für die Wiederherstellung nach einem Absturz nötige Plan konnte nicht gespeichert werden. %1</translation>
    </message>
    <message>
        <source>Check the free space and permissions of the data folder, then try again.</source>
        <translation>Prüfen Sie Speicherplatz und Berechtigungen des Datenordners und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Another window or process is using this run. %1</source>
        <translation>Ein anderes Fenster oder ein anderer Prozess verwendet diesen Lauf. %1</translation>
    </message>
    <message>
        <source>This run has no remaining messages. %1</source>
        <translation>Dieser Lauf hat keine ausstehenden Nachrichten. %1</translation>
    </message>
    <message>
        <source>Messages in this run would overtake one whose outcome is unknown. %1</source>
        <translation>Nachrichten dieses Laufs würden eine Nachricht mit unbekanntem Ergebnis überholen. %1</translation>
    </message>
    <message>
        <source>Resolve it first in “Unfinished actions”.</source>
        <translation>Klären Sie das Ergebnis zuerst unter „Offene Aktionen“.</translation>
    </message>
    <message>
        <source>Cannot read this run&apos;s plan: the file is missing, locked or damaged. %1</source>
        <translation>Der Plan dieses Laufs ist nicht lesbar: Die Datei fehlt, ist gesperrt oder beschädigt. %1</translation>
    </message>
    <message>
        <source>Select the remaining messages in the list and start a new run, then abandon this one.</source>
        <translation>Wählen Sie die verbliebenen Nachrichten in der Liste aus, starten Sie einen neuen Lauf und verwerfen Sie dann diesen.</translation>
    </message>
    <message>
        <source>Paused: the broker requires you to log in again.</source>
        <translation>Pausiert: Der Broker verlangt eine erneute Anmeldung.</translation>
    </message>
    <message>
        <source>Reconnect. %1</source>
        <translation>Stellen Sie die Verbindung wieder her. %1</translation>
    </message>
    <message>
        <source>Paused: the connection is now read-only.</source>
        <translation>Pausiert: Die Verbindung ist jetzt schreibgeschützt.</translation>
    </message>
    <message>
        <source>Paused: someone else appears to be redriving the same messages.</source>
        <translation>Pausiert: Offenbar führt jemand anderes einen Redrive derselben Nachrichten aus.</translation>
    </message>
    <message>
        <source>Agree who will continue. %1</source>
        <translation>Stimmen Sie ab, wer fortfährt. %1</translation>
    </message>
    <message>
        <source>Paused: the error rate exceeded the limit.</source>
        <translation>Pausiert: Die Fehlerquote hat den Grenzwert überschritten.</translation>
    </message>
    <message>
        <source>Review the errors in the run before you resume.</source>
        <translation>Prüfen Sie vor dem Fortsetzen die Fehler des Laufs.</translation>
    </message>
    <message numerus="yes">
        <source>Paused: %Ln canary message(s) failed again.</source>
        <translation>
            <numerusform>Pausiert: %Ln Canary-Nachricht ist erneut fehlgeschlagen.</numerusform>
            <numerusform>Pausiert: %Ln Canary-Nachrichten sind erneut fehlgeschlagen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Fix the cause before you send more.</source>
        <translation>Beheben Sie die Ursache, bevor Sie weitere senden.</translation>
    </message>
    <message>
        <source>Paused: not all canary messages could be sent.</source>
        <translation>Pausiert: Nicht alle Canary-Nachrichten konnten gesendet werden.</translation>
    </message>
    <message>
        <source>Review the errors in the run.</source>
        <translation>Prüfen Sie die Fehler des Laufs.</translation>
    </message>
    <message>
        <source>Paused: the source file has changed since it was opened. Messages marked “Not started” were not sent.</source>
        <translation>Pausiert: Die Quelldatei wurde seit dem Öffnen geändert. Nachrichten mit „Nicht gestartet“ wurden nicht gesendet.</translation>
    </message>
    <message>
        <source>Paused: the source file cannot be read.</source>
        <translation>Pausiert: Die Quelldatei ist nicht lesbar.</translation>
    </message>
    <message>
        <source>Check the file. %1</source>
        <translation>Prüfen Sie die Datei. %1</translation>
    </message>
    <message>
        <source>Paused: the broker accepts the copies but refuses to delete the originals.</source>
        <translation>Pausiert: Der Broker nimmt die Kopien an, verweigert aber das Löschen der Originale.</translation>
    </message>
    <message>
        <source>Check the permissions of your credentials. %1</source>
        <translation>Prüfen Sie die Berechtigungen Ihrer Zugangsdaten. %1</translation>
    </message>
    <message>
        <source>Paused: the messages are held by another consumer or an interrupted run.</source>
        <translation>Pausiert: Die Nachrichten sind durch einen anderen Consumer oder einen unterbrochenen Lauf gesperrt.</translation>
    </message>
    <message>
        <source>Paused: the journal cannot be written. Nothing is sent without it.</source>
        <translation>Pausiert: Das Journal kann nicht geschrieben werden. Ohne Journal wird nichts gesendet.</translation>
    </message>
    <message>
        <source>Paused: the broker&apos;s certificate was rejected.</source>
        <translation>Pausiert: Das Zertifikat des Brokers wurde zurückgewiesen.</translation>
    </message>
    <message>
        <source>Paused: the broker is not responding or is throttling requests.</source>
        <translation>Pausiert: Der Broker antwortet nicht oder drosselt Anfragen.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln message(s) done.</source>
        <translation>
            <numerusform>%1 von %Ln Nachricht erledigt.</numerusform>
            <numerusform>%1 von %Ln Nachrichten erledigt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Resolve %Ln message(s) in “Unfinished actions”.</source>
        <translation>
            <numerusform>Klären Sie %Ln Nachricht unter „Offene Aktionen“.</numerusform>
            <numerusform>Klären Sie %Ln Nachrichten unter „Offene Aktionen“.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) failed with no effect and can be retried.</source>
        <translation>
            <numerusform>%Ln Nachricht ist ohne Auswirkung fehlgeschlagen und kann wiederholt werden.</numerusform>
            <numerusform>%Ln Nachrichten sind ohne Auswirkung fehlgeschlagen und können wiederholt werden.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing was deleted.</source>
        <translation>Es wurde nichts gelöscht.</translation>
    </message>
    <message>
        <source>%1 permanently deleted, %2 freed.</source>
        <translation>%1 endgültig gelöscht, %2 freigegeben.</translation>
    </message>
    <message numerus="yes">
        <source>Kept %Ln message(s) with an unresolved outcome.</source>
        <translation>
            <numerusform>%Ln Nachricht mit ungeklärtem Ergebnis bleibt erhalten.</numerusform>
            <numerusform>%Ln Nachrichten mit ungeklärtem Ergebnis bleiben erhalten.</numerusform>
        </translation>
    </message>
    <message>
        <source>Export stopped. No file was written.</source>
        <translation>Export gestoppt. Es wurde keine Datei geschrieben.</translation>
    </message>
    <message>
        <source>Export failed: %1 is a folder.</source>
        <translation>Export fehlgeschlagen: %1 ist ein Ordner.</translation>
    </message>
    <message>
        <source>Export failed: %1 already exists.</source>
        <translation>Export fehlgeschlagen: %1 existiert bereits.</translation>
    </message>
    <message>
        <source>Export failed: could not write %1: %2</source>
        <translation>Export fehlgeschlagen: %1 konnte nicht geschrieben werden: %2</translation>
    </message>
    <message numerus="yes">
        <source>Exported %Ln journal record(s) to %1 (%2).</source>
        <translation>
            <numerusform>%Ln Journaleintrag nach %1 exportiert (%2).</numerusform>
            <numerusform>%Ln Journaleinträge nach %1 exportiert (%2).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The export omits %Ln payload(s) encrypted on the broker.</source>
        <translation>
            <numerusform>Im Export fehlt %Ln auf dem Broker verschlüsselte Payload.</numerusform>
            <numerusform>Im Export fehlen %Ln auf dem Broker verschlüsselte Payloads.</numerusform>
        </translation>
    </message>
    <message>
        <source>The command for rule “%1” failed.</source>
        <translation>Der Befehl der Regel „%1“ ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>The webhook for rule “%1” failed.</source>
        <translation>Der Webhook der Regel „%1“ ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Alerts cannot be saved: the journal is unavailable.</source>
        <translation>Alarme können nicht gespeichert werden: Das Journal ist nicht verfügbar.</translation>
    </message>
    <message>
        <source>They are shown until you quit.</source>
        <translation>Sie werden bis zum Beenden angezeigt.</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <comment>queue, connection</comment>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>%1 already exists. Nothing was written.</source>
        <translation>%1 existiert bereits. Es wurde nichts geschrieben.</translation>
    </message>
    <message>
        <source>Choose a different name, or select “Replace the existing file”.</source>
        <translation>Wählen Sie einen anderen Namen oder aktivieren Sie „Vorhandene Datei ersetzen“.</translation>
    </message>
    <message>
        <source>%1 is a folder. Nothing was written.</source>
        <translation>%1 ist ein Ordner. Es wurde nichts geschrieben.</translation>
    </message>
    <message>
        <source>Export as CSV instead.</source>
        <translation>Exportieren Sie stattdessen als CSV.</translation>
    </message>
    <message>
        <source>Could not write %1. %2</source>
        <translation>%1 konnte nicht geschrieben werden. %2</translation>
    </message>
    <message>
        <source>Could not write %1: failed after %2 of %3. %4</source>
        <translation>%1 konnte nicht geschrieben werden: Abbruch nach %2 von %3. %4</translation>
    </message>
    <message>
        <source>No partial file remains, and any existing file is unchanged. Fix the cause, or save elsewhere.</source>
        <translation>Es bleibt keine unvollständige Datei zurück, und eine vorhandene Datei ist unverändert. Beheben Sie die Ursache oder speichern Sie an einem anderen Ort.</translation>
    </message>
    <message>
        <source>No partial file remains. Fix the cause, or save elsewhere.</source>
        <translation>Es bleibt keine unvollständige Datei zurück. Beheben Sie die Ursache oder speichern Sie an einem anderen Ort.</translation>
    </message>
    <message>
        <source>%1 exported to %2 (%3).</source>
        <translation>%1 nach %2 exportiert (%3).</translation>
    </message>
    <message>
        <source>The alert rules were saved by a newer version of Dead Letter Office and are ignored.</source>
        <translation>Die Alarmregeln stammen aus einer neueren Version von Dead Letter Office und werden ignoriert.</translation>
    </message>
    <message>
        <source>Some alert rules could not be read and were skipped.</source>
        <translation>Einige Alarmregeln waren nicht lesbar und wurden übersprungen.</translation>
    </message>
    <message>
        <source>The file was backed up as %1.</source>
        <translation>Die Datei wurde als %1 gesichert.</translation>
    </message>
    <message>
        <source>The alert rules file cannot be used and will not be overwritten: %1</source>
        <translation>Die Datei mit den Alarmregeln ist nicht verwendbar und wird nicht überschrieben: %1</translation>
    </message>
    <message>
        <source>Check its permissions, then restart Dead Letter Office.</source>
        <translation>Prüfen Sie die Dateirechte und starten Sie Dead Letter Office neu.</translation>
    </message>
    <message>
        <source>The rules could not be saved: %1</source>
        <translation>Die Regeln konnten nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Nothing was changed. Try again.</source>
        <translation>Es wurde nichts geändert. Versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Remove a rule first.</source>
        <translation>Entfernen Sie zuerst eine Regel.</translation>
    </message>
    <message>
        <source>A rule is invalid.</source>
        <translation>Eine Regel ist ungültig.</translation>
    </message>
    <message>
        <source>Correct the field that shows an error.</source>
        <translation>Korrigieren Sie das Feld mit der Fehlermeldung.</translation>
    </message>
    <message>
        <source>Could not determine whether this queue is a DLQ. Its messages may be waiting for a consumer.</source>
        <translation>Ob diese Queue eine DLQ ist, ließ sich nicht feststellen. Ihre Nachrichten warten möglicherweise auf einen Consumer.</translation>
    </message>
    <message>
        <source>The queue URL points to %1, which is not part of this connection.</source>
        <translation>Die Queue-URL verweist auf %1, das nicht zu dieser Verbindung gehört.</translation>
    </message>
    <message>
        <source>Use the queue name, or choose the connection that the queue belongs to.</source>
        <translation>Verwenden Sie den Queue-Namen oder wählen Sie die Verbindung, zu der die Queue gehört.</translation>
    </message>
    <message>
        <source>The name or ID is not valid for this broker type. The request was not sent.</source>
        <translation>Der Name oder die ID ist für diesen Broker-Typ ungültig. Die Anfrage wurde nicht gesendet.</translation>
    </message>
    <message>
        <source>Check the spelling.</source>
        <translation>Prüfen Sie die Schreibweise.</translation>
    </message>
    <message>
        <source>Try again later.</source>
        <translation>Versuchen Sie es später erneut.</translation>
    </message>
    <message>
        <source>Not all messages in the DLQ were visible, so it is unknown whether this one is there.</source>
        <translation>Nicht alle Nachrichten der DLQ waren sichtbar. Ob diese darunter ist, ist daher unbekannt.</translation>
    </message>
    <message>
        <source>The message could not be received: the broker did not deliver it. Nothing was deleted.</source>
        <translation>Die Nachricht konnte nicht empfangen werden: Der Broker hat sie nicht zugestellt. Es wurde nichts gelöscht.</translation>
    </message>
    <message>
        <source>This queue has its own redrive policy. Reading it may move messages to another queue.</source>
        <translation>Diese Queue hat eine eigene Redrive-Richtlinie. Das Lesen kann Nachrichten in eine andere Queue verschieben.</translation>
    </message>
    <message>
        <source>You can still choose to read it in the window.</source>
        <translation>Im Fenster können Sie sie trotzdem lesen.</translation>
    </message>
    <message>
        <source>A FIFO queue requires a message group ID.</source>
        <translation>Eine FIFO-Queue erfordert eine Nachrichtengruppen-ID.</translation>
    </message>
    <message>
        <source>Specify a message group ID.</source>
        <translation>Geben Sie eine Nachrichtengruppen-ID an.</translation>
    </message>
    <message>
        <source>The payload and attributes exceed this queue&apos;s maximum message size.</source>
        <translation>Payload und Attribute überschreiten die maximale Nachrichtengröße dieser Queue.</translation>
    </message>
    <message>
        <source>Reduce the size or choose another queue.</source>
        <translation>Verkleinern Sie die Nachricht oder wählen Sie eine andere Queue.</translation>
    </message>
    <message>
        <source>The request was rejected by something other than the broker, possibly a proxy.</source>
        <translation>Die Anfrage wurde zurückgewiesen, aber nicht vom Broker, sondern möglicherweise von einem Proxy.</translation>
    </message>
    <message>
        <source>Check the address and the proxy.</source>
        <translation>Prüfen Sie die Adresse und den Proxy.</translation>
    </message>
    <message>
        <source>Check the destination.</source>
        <translation>Prüfen Sie das Ziel.</translation>
    </message>
    <message>
        <source>The queue or partition name is blank.</source>
        <translation>Der Queue- oder Partitionsname ist leer.</translation>
    </message>
    <message>
        <source>A queue cannot be its own DLQ.</source>
        <translation>Eine Queue kann nicht ihre eigene DLQ sein.</translation>
    </message>
    <message>
        <source>A queue and its DLQ must be of the same type, standard or FIFO.</source>
        <translation>Eine Queue und ihre DLQ müssen denselben Typ haben: Standard oder FIFO.</translation>
    </message>
    <message>
        <source>The maximum receive count must be between 1 and 1,000.</source>
        <translation>Die maximale Empfangsanzahl muss zwischen 1 und 1.000 liegen.</translation>
    </message>
    <message>
        <source>A path or name in the connection settings is invalid: %1</source>
        <translation>Ein Pfad oder Name in den Verbindungseinstellungen ist ungültig: %1</translation>
    </message>
    <message>
        <source>Edit the connection to correct it.</source>
        <translation>Korrigieren Sie ihn in der Verbindung.</translation>
    </message>
    <message>
        <source>Invalid JSON.</source>
        <translation>Ungültiges JSON.</translation>
    </message>
    <message>
        <source>The text contains an unpaired surrogate, which cannot be encoded as UTF-8.</source>
        <translation>Der Text enthält ein einzelnes Surrogat, das sich nicht als UTF-8 kodieren lässt.</translation>
    </message>
    <message>
        <source>A JSON Patch must be an array of operations.</source>
        <translation>Ein JSON Patch muss ein Array von Operationen sein.</translation>
    </message>
    <message>
        <source>An operation must be an object.</source>
        <translation>Eine Operation muss ein Objekt sein.</translation>
    </message>
    <message>
        <source>“op” must be add, remove, replace, move, copy or test.</source>
        <translation>„op“ muss add, remove, replace, move, copy oder test sein.</translation>
    </message>
    <message>
        <source>Field “%1” is missing.</source>
        <translation>Das Feld „%1“ fehlt.</translation>
    </message>
    <message>
        <source>Duplicate field “%1”.</source>
        <translation>Doppeltes Feld „%1“.</translation>
    </message>
    <message>
        <source>Field “%1” has the wrong type.</source>
        <translation>Das Feld „%1“ hat den falschen Typ.</translation>
    </message>
    <message>
        <source>A value cannot be moved into itself.</source>
        <translation>Ein Wert kann nicht in sich selbst verschoben werden.</translation>
    </message>
    <message>
        <source>The whole payload cannot be removed.</source>
        <translation>Die gesamte Payload kann nicht entfernt werden.</translation>
    </message>
    <message>
        <source>This looks like a JSON Merge Patch. A JSON Patch is an array of operations.</source>
        <translation>Das sieht nach einem JSON Merge Patch aus. Ein JSON Patch ist ein Array von Operationen.</translation>
    </message>
    <message>
        <source>A JSON Merge Patch must be an object. Anything else would replace the whole payload.</source>
        <translation>Ein JSON Merge Patch muss ein Objekt sein. Alles andere würde die gesamte Payload ersetzen.</translation>
    </message>
    <message>
        <source>This looks like a JSON Patch. As a JSON Merge Patch it would replace the whole payload.</source>
        <translation>Das sieht nach einem JSON Patch aus. Als JSON Merge Patch würde er die gesamte Payload ersetzen.</translation>
    </message>
    <message>
        <source>An empty path would replace the whole payload. Specify a field, or add a “test” of the whole payload before it.</source>
        <translation>Ein leerer Pfad würde die gesamte Payload ersetzen. Geben Sie ein Feld an oder stellen Sie einen „test“ der gesamten Payload voran.</translation>
    </message>
    <message>
        <source>Specify the field to set. Otherwise the value would replace the whole payload.</source>
        <translation>Geben Sie das zu setzende Feld an. Sonst würde der Wert die gesamte Payload ersetzen.</translation>
    </message>
    <message>
        <source>Invalid JSON Pointer. Example: /order/lines/3</source>
        <translation>Ungültiger JSON Pointer. Beispiel: /order/lines/3</translation>
    </message>
    <message>
        <source>Invalid JSONPath at character %1. Example: $.order.lines[*].price</source>
        <translation>Ungültiger JSONPath bei Zeichen %1. Beispiel: $.order.lines[*].price</translation>
    </message>
    <message>
        <source>Unknown JSONPath function “%1”.</source>
        <translation>Unbekannte JSONPath-Funktion „%1“.</translation>
    </message>
    <message>
        <source>A JSONPath function has an invalid argument.</source>
        <translation>Eine JSONPath-Funktion hat ein ungültiges Argument.</translation>
    </message>
    <message>
        <source>A JSONPath comparison uses a query that can return several values.</source>
        <translation>Ein JSONPath-Vergleich verwendet eine Abfrage, die mehrere Werte liefern kann.</translation>
    </message>
    <message>
        <source>A JSONPath index is too large.</source>
        <translation>Ein JSONPath-Index ist zu groß.</translation>
    </message>
    <message>
        <source>Enter the text to find.</source>
        <translation>Geben Sie den Suchtext ein.</translation>
    </message>
    <message>
        <source>Invalid regular expression: %1.</source>
        <translation>Ungültiger regulärer Ausdruck: %1.</translation>
    </message>
    <message>
        <source>In the replacement, a backslash must be followed by a digit or another backslash.</source>
        <translation>In der Ersetzung muss auf einen Backslash eine Ziffer oder ein weiterer Backslash folgen.</translation>
    </message>
    <message>
        <source>The replacement refers to a capture group that does not exist.</source>
        <translation>Die Ersetzung verweist auf eine Erfassungsgruppe, die nicht existiert.</translation>
    </message>
    <message>
        <source>“rename” needs two fields of the same object. Use “move” instead.</source>
        <translation>„rename“ erfordert zwei Felder desselben Objekts. Verwenden Sie stattdessen „move“.</translation>
    </message>
    <message>
        <source>The change cannot be applied through these decoders.</source>
        <translation>Die Änderung lässt sich mit diesen Decodern nicht anwenden.</translation>
    </message>
    <message>
        <source>This change was created by another version of Dead Letter Office.</source>
        <translation>Diese Änderung stammt aus einer anderen Version von Dead Letter Office.</translation>
    </message>
    <message>
        <source>Operation %1: %2</source>
        <comment>of a JSON Patch, counted from 1</comment>
        <translation>Operation %1: %2</translation>
    </message>
    <message>
        <source>The payload is not JSON.</source>
        <translation>Die Payload ist kein JSON.</translation>
    </message>
    <message>
        <source>The path was not found.</source>
        <translation>Der Pfad wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>The JSONPath matches nothing.</source>
        <translation>Der JSONPath liefert keine Treffer.</translation>
    </message>
    <message>
        <source>The text to replace was not found.</source>
        <translation>Der zu ersetzende Text wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>A JSON Patch “test” operation failed.</source>
        <translation>Eine „test“-Operation des JSON Patch ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>A duplicate key makes the path ambiguous.</source>
        <translation>Der Pfad ist wegen eines doppelten Schlüssels mehrdeutig.</translation>
    </message>
    <message>
        <source>The merge patch expects an object where the payload has an array or a single value, which would be lost.</source>
        <translation>Der Merge Patch erwartet ein Objekt, wo die Payload ein Array oder einen Einzelwert enthält. Dieser Inhalt ginge verloren.</translation>
    </message>
    <message>
        <source>The change would discard the whole payload.</source>
        <translation>Die Änderung würde die gesamte Payload verwerfen.</translation>
    </message>
    <message>
        <source>The field already exists.</source>
        <translation>Das Feld ist bereits vorhanden.</translation>
    </message>
    <message>
        <source>The payload is not in the encoding that the change expects.</source>
        <translation>Die Payload hat nicht die Kodierung, die die Änderung erwartet.</translation>
    </message>
    <message>
        <source>The changed payload cannot be encoded again without altering it.</source>
        <translation>Die geänderte Payload lässt sich nicht unverfälscht neu kodieren.</translation>
    </message>
    <message>
        <source>The change takes too long for this payload.</source>
        <translation>Die Änderung dauert bei dieser Payload zu lange.</translation>
    </message>
    <message>
        <source>%1 has a different value.</source>
        <comment>a JSON Pointer</comment>
        <translation>%1 hat einen anderen Wert.</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <comment>a JSON Pointer</comment>
        <translation>%1 ist bereits vorhanden.</translation>
    </message>
    <message>
        <source>%1 was not found.</source>
        <comment>a JSON Pointer</comment>
        <translation>%1 wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>The payload has not been edited.</source>
        <translation>Die Payload wurde nicht bearbeitet.</translation>
    </message>
    <message>
        <source>The edit changes only the formatting or the order of fields.</source>
        <translation>Die Bearbeitung ändert nur die Formatierung oder die Reihenfolge der Felder.</translation>
    </message>
    <message>
        <source>The edited payload is not valid JSON.</source>
        <translation>Die bearbeitete Payload ist kein gültiges JSON.</translation>
    </message>
    <message>
        <source>The edit replaces the whole payload. A fix can only change its fields.</source>
        <translation>Die Bearbeitung ersetzt die gesamte Payload. Eine Korrektur kann nur ihre Felder ändern.</translation>
    </message>
    <message>
        <source>A duplicate key makes the edit ambiguous.</source>
        <translation>Ein doppelter Schlüssel macht die Bearbeitung mehrdeutig.</translation>
    </message>
    <message>
        <source>The decoders cannot read both the original and the edited payload.</source>
        <translation>Die Decoder können die ursprüngliche oder die bearbeitete Payload nicht lesen.</translation>
    </message>
    <message>
        <source>The edit is too large for a fix.</source>
        <translation>Die Bearbeitung ist zu umfangreich für eine Korrektur.</translation>
    </message>
    <message>
        <source>The saved fixes in %1 need a newer version of Dead Letter Office.</source>
        <translation>Die gespeicherten Korrekturen in %1 erfordern eine neuere Version von Dead Letter Office.</translation>
    </message>
    <message>
        <source>The saved fixes could not be read: %1</source>
        <translation>Die gespeicherten Korrekturen konnten nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>Another process is writing the saved fixes. Try again.</source>
        <translation>Ein anderer Prozess schreibt gerade die gespeicherten Korrekturen. Versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Enter a name of at most %1 characters.</source>
        <translation>Geben Sie einen Namen mit höchstens %1 Zeichen ein.</translation>
    </message>
    <message>
        <source>A fix with this name already exists.</source>
        <translation>Eine Korrektur mit diesem Namen ist bereits vorhanden.</translation>
    </message>
    <message>
        <source>The fix no longer exists.</source>
        <translation>Die Korrektur ist nicht mehr vorhanden.</translation>
    </message>
    <message>
        <source>The fix contains decrypted values, which would be saved unencrypted.</source>
        <translation>Die Korrektur enthält entschlüsselte Werte, die unverschlüsselt gespeichert würden.</translation>
    </message>
    <message>
        <source>The saved fixes could not be written: %1</source>
        <translation>Die gespeicherten Korrekturen konnten nicht geschrieben werden: %1</translation>
    </message>
    <message>
        <source>The input exceeds the %1-character limit and is ignored.</source>
        <translation>Die Eingabe überschreitet das Limit von %1 Zeichen und wird ignoriert.</translation>
    </message>
    <message>
        <source>not detected yet</source>
        <translation>noch nicht erkannt</translation>
    </message>
    <message>
        <source>%1 via proxy</source>
        <translation>%1 über Proxy</translation>
    </message>
    <message>
        <source>%1, partition %2</source>
        <translation>%1, Partition %2</translation>
    </message>
    <message>
        <source>Development</source>
        <translation>Entwicklung</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>Staging</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Produktion</translation>
    </message>
    <message>
        <source>not encrypted</source>
        <translation>nicht verschlüsselt</translation>
    </message>
    <message>
        <source>decrypted by the broker</source>
        <translation>vom Broker entschlüsselt</translation>
    </message>
    <message>
        <source>decrypted locally</source>
        <translation>lokal entschlüsselt</translation>
    </message>
    <message>
        <source>decrypted locally with key “%1”</source>
        <translation>lokal mit Schlüssel „%1“ entschlüsselt</translation>
    </message>
    <message>
        <source>encrypted, cannot be decrypted locally</source>
        <translation>verschlüsselt, lokal nicht entschlüsselbar</translation>
    </message>
    <message>
        <source>encryption unknown, treated as decrypted</source>
        <translation>Verschlüsselung unbekannt, gilt als entschlüsselt</translation>
    </message>
    <message>
        <source>%1 B</source>
        <translation>%1 B</translation>
    </message>
    <message>
        <source>just now</source>
        <translation>gerade eben</translation>
    </message>
    <message numerus="yes">
        <source>%n min ago</source>
        <translation>
            <numerusform>vor %n Min.</numerusform>
            <numerusform>vor %n Min.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n h ago</source>
        <translation>
            <numerusform>vor %n Std.</numerusform>
            <numerusform>vor %n Std.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n d ago</source>
        <translation>
            <numerusform>vor %n Tag</numerusform>
            <numerusform>vor %n Tagen</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1”</source>
        <translation>„%1“</translation>
    </message>
    <message>
        <source>The number of headers exceeds this broker&apos;s limit of %1.</source>
        <translation>Die Anzahl der Header überschreitet das Broker-Limit von %1.</translation>
    </message>
    <message>
        <source>The total header size exceeds this broker&apos;s limit of %1.</source>
        <translation>Die Gesamtgröße der Header überschreitet das Broker-Limit von %1.</translation>
    </message>
    <message>
        <source>The name exceeds this broker&apos;s limit of %1.</source>
        <translation>Der Name überschreitet das Broker-Limit von %1.</translation>
    </message>
    <message>
        <source>The value exceeds this broker&apos;s limit of %1.</source>
        <translation>Der Wert überschreitet das Broker-Limit von %1.</translation>
    </message>
    <message>
        <source>The name must not be empty.</source>
        <translation>Der Name darf nicht leer sein.</translation>
    </message>
    <message>
        <source>The name contains characters or misplaced dots that this broker does not accept.</source>
        <translation>Der Name enthält Zeichen oder falsch platzierte Punkte, die dieser Broker nicht akzeptiert.</translation>
    </message>
    <message>
        <source>This name is reserved by the broker.</source>
        <translation>Dieser Name ist vom Broker reserviert.</translation>
    </message>
    <message>
        <source>This broker does not accept duplicate names.</source>
        <translation>Dieser Broker akzeptiert keine doppelten Namen.</translation>
    </message>
    <message>
        <source>Unknown property. Choose another name or type.</source>
        <translation>Unbekannte Eigenschaft. Wählen Sie einen anderen Namen oder Typ.</translation>
    </message>
    <message>
        <source>This broker does not support this type. Choose another one.</source>
        <translation>Dieser Broker unterstützt diesen Typ nicht. Wählen Sie einen anderen.</translation>
    </message>
    <message>
        <source>This broker does not accept null values.</source>
        <translation>Dieser Broker akzeptiert keine null-Werte.</translation>
    </message>
    <message>
        <source>This broker does not accept empty values.</source>
        <translation>Dieser Broker akzeptiert keine leeren Werte.</translation>
    </message>
    <message>
        <source>A value of this type must be valid UTF-8.</source>
        <translation>Ein Wert dieses Typs muss gültiges UTF-8 sein.</translation>
    </message>
    <message>
        <source>The value must be an integer of at most 64 bits.</source>
        <translation>Der Wert muss eine Ganzzahl mit höchstens 64 Bit sein.</translation>
    </message>
    <message>
        <source>The value must be a number.</source>
        <translation>Der Wert muss eine Zahl sein.</translation>
    </message>
    <message>
        <source>The value must be true or false.</source>
        <translation>Der Wert muss true oder false sein.</translation>
    </message>
    <message>
        <source>The value must be valid JSON.</source>
        <translation>Der Wert muss gültiges JSON sein.</translation>
    </message>
    <message>
        <source>Messages published to this broker cannot have headers.</source>
        <translation>An diesen Broker gesendete Nachrichten können keine Header haben.</translation>
    </message>
    <message>
        <source>This broker would reject the headers (%1).</source>
        <translation>Dieser Broker würde die Header zurückweisen (%1).</translation>
    </message>
    <message>
        <source>none</source>
        <comment>type of a header</comment>
        <translation>keiner</translation>
    </message>
    <message>
        <source>name %1 → %2</source>
        <translation>Name %1 → %2</translation>
    </message>
    <message>
        <source>type %1 → %2</source>
        <translation>Typ %1 → %2</translation>
    </message>
    <message>
        <source>value %1 → %2</source>
        <translation>Wert %1 → %2</translation>
    </message>
    <message>
        <source>%1, value %2</source>
        <comment>a header</comment>
        <translation>%1, Wert %2</translation>
    </message>
    <message>
        <source>%1, type %2, value %3</source>
        <comment>a header</comment>
        <translation>%1, Typ %2, Wert %3</translation>
    </message>
    <message>
        <source>Added: %1</source>
        <translation>Hinzugefügt: %1</translation>
    </message>
    <message>
        <source>Removed: %1</source>
        <translation>Entfernt: %1</translation>
    </message>
    <message>
        <source>Changed: %1, %2</source>
        <comment>a header, and what of it</comment>
        <translation>Geändert: %1, %2</translation>
    </message>
    <message>
        <source>Moved: %1, from position %2 to %3</source>
        <translation>Verschoben: %1, von Position %2 nach %3</translation>
    </message>
    <message>
        <source>null</source>
        <comment>value of a header</comment>
        <translation>null</translation>
    </message>
    <message>
        <source>empty</source>
        <comment>value of a header</comment>
        <translation>leer</translation>
    </message>
    <message>
        <source>bytes %1 … (%2)</source>
        <translation>Bytes %1 … (%2)</translation>
    </message>
    <message>
        <source>bytes %1</source>
        <translation>Bytes %1</translation>
    </message>
    <message>
        <source>Header %1, %2: %3</source>
        <comment>number, name, what is wrong with it</comment>
        <translation>Header %1, %2: %3</translation>
    </message>
    <message numerus="yes">
        <source>%n added</source>
        <comment>headers</comment>
        <translation>
            <numerusform>%n hinzugefügt</numerusform>
            <numerusform>%n hinzugefügt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n changed</source>
        <comment>headers</comment>
        <translation>
            <numerusform>%n geändert</numerusform>
            <numerusform>%n geändert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n moved</source>
        <comment>headers</comment>
        <translation>
            <numerusform>%n verschoben</numerusform>
            <numerusform>%n verschoben</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n removed</source>
        <comment>headers</comment>
        <translation>
            <numerusform>%n entfernt</numerusform>
            <numerusform>%n entfernt</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 Reason: “%2”</source>
        <translation>%1 Grund: „%2“</translation>
    </message>
    <message>
        <source>Messages can be read, but not sent or deleted.</source>
        <translation>Nachrichten können gelesen, aber nicht gesendet oder gelöscht werden.</translation>
    </message>
    <message>
        <source>The journal %1 is corrupt. %2</source>
        <translation>Das Journal %1 ist beschädigt. %2</translation>
    </message>
    <message>
        <source>Restore an intact copy and refresh, or set the file aside and start a new journal.</source>
        <translation>Stellen Sie eine intakte Kopie wieder her und aktualisieren Sie, oder legen Sie ein neues Journal an; die alte Datei wird aufbewahrt.</translation>
    </message>
    <message>
        <source>The journal %1 was deleted or replaced while in use. %2</source>
        <translation>Das Journal %1 wurde im laufenden Betrieb gelöscht oder ersetzt. %2</translation>
    </message>
    <message>
        <source>Restore the journal and refresh, or set aside any file in its place and start a new journal.</source>
        <translation>Stellen Sie das Journal wieder her und aktualisieren Sie, oder legen Sie ein neues Journal an; eine dort liegende Datei wird aufbewahrt.</translation>
    </message>
    <message>
        <source>The journal file %1 is another program&apos;s database. %2</source>
        <translation>Die Journaldatei %1 ist die Datenbank eines anderen Programms. %2</translation>
    </message>
    <message>
        <source>Restore the journal and refresh, or set the file aside and start a new journal.</source>
        <translation>Stellen Sie das Journal wieder her und aktualisieren Sie, oder legen Sie ein neues Journal an; die alte Datei wird aufbewahrt.</translation>
    </message>
    <message>
        <source>The journal %1 was written by a newer version of Dead Letter Office. %2</source>
        <translation>Das Journal %1 stammt aus einer neueren Version von Dead Letter Office. %2</translation>
    </message>
    <message>
        <source>Use the newer version, or set the file aside and start a new journal.</source>
        <translation>Verwenden Sie die neuere Version, oder legen Sie ein neues Journal an; die alte Datei wird aufbewahrt.</translation>
    </message>
    <message>
        <source>The journal %1 was written by an early development version that did not record the broker of each action. %2</source>
        <translation>Das Journal %1 stammt aus einer frühen Entwicklungsversion, die den Broker einer Aktion nicht aufgezeichnet hat. %2</translation>
    </message>
    <message>
        <source>Set the file aside and start a new journal.</source>
        <translation>Legen Sie ein neues Journal an; die alte Datei wird aufbewahrt.</translation>
    </message>
    <message>
        <source>The journal %1 cannot be opened or written. %2</source>
        <translation>Das Journal %1 kann nicht geöffnet oder geschrieben werden. %2</translation>
    </message>
    <message>
        <source>Check the folder&apos;s free space and permissions, then try again.</source>
        <translation>Prüfen Sie Speicherplatz und Berechtigungen des Ordners und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Line %1, column %2: %3</source>
        <translation>Zeile %1, Spalte %2: %3</translation>
    </message>
    <message>
        <source>The server-side redrive dialog shows its progress.</source>
        <translation>Der Dialog für den serverseitigen Redrive zeigt den Fortschritt.</translation>
    </message>
    <message>
        <source>A server-side redrive of %1 was already running, and the broker allows only one at a time. That redrive is shown; its destination may differ.</source>
        <translation>Ein serverseitiger Redrive von %1 lief bereits, und der Broker erlaubt nur einen gleichzeitig. Dieser wird angezeigt; sein Ziel kann abweichen.</translation>
    </message>
    <message>
        <source>Resolved manually in the journal: the server-side redrive of %1 started.</source>
        <translation>Im Journal manuell geklärt: Der serverseitige Redrive von %1 wurde gestartet.</translation>
    </message>
    <message>
        <source>Started a server-side redrive from %1 to the source queues.</source>
        <translation>Serverseitiger Redrive von %1 in die Quell-Queues gestartet.</translation>
    </message>
    <message>
        <source>Started a server-side redrive from %1 to %2.</source>
        <translation>Serverseitiger Redrive von %1 nach %2 gestartet.</translation>
    </message>
    <message>
        <source>Unlock it and try again.</source>
        <translation>Entsperren Sie sie und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Reconnect.</source>
        <translation>Verbinden Sie sich erneut.</translation>
    </message>
    <message>
        <source>Wait for it to finish, then try again.</source>
        <translation>Warten Sie den Abschluss ab und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Resolve it first under “Unfinished actions”.</source>
        <translation>Klären Sie es zuerst unter „Offene Aktionen“.</translation>
    </message>
    <message>
        <source>Check the data folder&apos;s free space and permissions.</source>
        <translation>Prüfen Sie Speicherplatz und Berechtigungen des Datenordners.</translation>
    </message>
    <message>
        <source>The server-side redrive was refused. Nothing changed. %1</source>
        <translation>Der serverseitige Redrive wurde abgelehnt. Es wurde nichts geändert. %1</translation>
    </message>
    <message>
        <source>The broker reports no matching server-side redrive, but the request is recent and it may still start.</source>
        <translation>Der Broker meldet keinen passenden serverseitigen Redrive. Da die Anfrage erst kurz zurückliegt, kann er noch starten.</translation>
    </message>
    <message>
        <source>Wait a moment, then resolve it again.</source>
        <translation>Warten Sie kurz und klären Sie das Ergebnis erneut.</translation>
    </message>
    <message>
        <source>The broker reports a server-side redrive at about that time, but it may be a different one.</source>
        <translation>Der Broker meldet etwa zu dieser Zeit einen serverseitigen Redrive, es kann aber ein anderer sein.</translation>
    </message>
    <message>
        <source>Check the queue, then record the outcome under “Unfinished actions”.</source>
        <translation>Prüfen Sie die Queue und tragen Sie das Ergebnis unter „Offene Aktionen“ ein.</translation>
    </message>
    <message>
        <source>It is unknown whether the server-side redrive of %1 started. %2</source>
        <translation>Es ist unbekannt, ob der serverseitige Redrive von %1 gestartet wurde. %2</translation>
    </message>
    <message>
        <source>Resolve the outcome under “Unfinished actions”.</source>
        <translation>Klären Sie das Ergebnis unter „Offene Aktionen“.</translation>
    </message>
    <message>
        <source>The server-side redrive failed to start. Nothing changed. %1</source>
        <translation>Der serverseitige Redrive konnte nicht gestartet werden. Es wurde nichts geändert. %1</translation>
    </message>
    <message>
        <source>It is safe to try again.</source>
        <translation>Sie können es gefahrlos erneut versuchen.</translation>
    </message>
    <message>
        <source>Destination: %1</source>
        <translation>Ziel: %1</translation>
    </message>
    <message>
        <source>Unselected dead letters also deleted and kept in the trash: %1.</source>
        <translation>Ebenfalls gelöschte, nicht ausgewählte Dead Letters (im Papierkorb): %1.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) may have arrived twice because of a concurrent redrive by someone else.</source>
        <translation>
            <numerusform>%Ln Nachricht ist wegen eines gleichzeitigen fremden Redrives möglicherweise doppelt angekommen.</numerusform>
            <numerusform>%Ln Nachrichten sind wegen eines gleichzeitigen fremden Redrives möglicherweise doppelt angekommen.</numerusform>
        </translation>
    </message>
    <message>
        <source>The broker did not provide the payload.</source>
        <translation>Der Broker hat die Payload nicht geliefert.</translation>
    </message>
    <message>
        <source>The broker did not store the payload and cannot replay the message.</source>
        <translation>Der Broker hat die Payload nicht gespeichert und kann kein Replay ausführen.</translation>
    </message>
    <message>
        <source>The plan lacks the message&apos;s headers or contains a payload that the broker did not store. Create a new plan.</source>
        <translation>Im Plan fehlen die Header der Nachricht, oder er enthält eine Payload, die der Broker nicht gespeichert hat. Erstellen Sie einen neuen Plan.</translation>
    </message>
    <message>
        <source>The payload is encrypted, and neither the broker nor your keys can decrypt it.</source>
        <translation>Die Payload ist verschlüsselt und lässt sich weder vom Broker noch mit Ihren Schlüsseln entschlüsseln.</translation>
    </message>
    <message>
        <source>The change does not apply to this payload.</source>
        <translation>Die Änderung ist auf diese Payload nicht anwendbar.</translation>
    </message>
    <message>
        <source>The decrypted payload was omitted from the file.</source>
        <translation>Die entschlüsselte Payload wurde nicht in die Datei aufgenommen.</translation>
    </message>
    <message>
        <source>The destination name has leading or trailing whitespace or contains a control character.</source>
        <translation>Der Zielname beginnt oder endet mit Leerraum oder enthält ein Steuerzeichen.</translation>
    </message>
    <message>
        <source>Skipped: deleting it would also delete unselected dead letters.</source>
        <translation>Übersprungen: Das Löschen würde auch nicht ausgewählte Dead Letters löschen.</translation>
    </message>
    <message>
        <source>A different message has the same transaction ID, and the broker would delete both. Select both, then republish or delete them.</source>
        <translation>Eine andere Nachricht hat dieselbe Transaktions-ID, und der Broker würde beide löschen. Wählen Sie beide aus, um sie neu zu veröffentlichen oder zu löschen.</translation>
    </message>
    <message>
        <source>The broker or the credentials do not allow this action.</source>
        <translation>Der Broker oder die Zugangsdaten erlauben diese Aktion nicht.</translation>
    </message>
    <message>
        <source>No dead letters from before the purge remain in %1. They were purged, or someone else deleted them.</source>
        <translation>In %1 gibt es keine Dead Letters aus der Zeit vor dem Leeren mehr. Sie wurden durch das Leeren oder von jemand anderem gelöscht.</translation>
    </message>
    <message>
        <source>Resolved manually in the journal: the dead letters of %1 were purged.</source>
        <translation>Im Journal manuell geklärt: Die DLQ von %1 wurde geleert.</translation>
    </message>
    <message>
        <source>Purged the dead letters of %1. The broker did not report how many.</source>
        <translation>DLQ von %1 geleert. Der Broker hat keine Anzahl gemeldet.</translation>
    </message>
    <message>
        <source>No dead letters to purge in %1.</source>
        <translation>Die DLQ von %1 war bereits leer.</translation>
    </message>
    <message numerus="yes">
        <source>Purged %Ln dead letter(s) from %1.</source>
        <translation>
            <numerusform>DLQ von %1 geleert: %Ln Dead Letter gelöscht.</numerusform>
            <numerusform>DLQ von %1 geleert: %Ln Dead Letters gelöscht.</numerusform>
        </translation>
    </message>
    <message>
        <source>The action has already been resolved, possibly together with another one.</source>
        <translation>Die Aktion wurde bereits geklärt, möglicherweise zusammen mit einer anderen.</translation>
    </message>
    <message>
        <source>Nothing was done: the action was started on another broker.</source>
        <translation>Nicht ausgeführt: Die Aktion wurde auf einem anderen Broker gestartet.</translation>
    </message>
    <message>
        <source>Connect to that broker to resolve it.</source>
        <translation>Verbinden Sie sich mit diesem Broker, um sie zu klären.</translation>
    </message>
    <message>
        <source>The purge was refused. Nothing changed. %1</source>
        <translation>Das Leeren wurde abgelehnt. Es wurde nichts geändert. %1</translation>
    </message>
    <message>
        <source>Dead letters from before the purge remain in %1, so the purge did not take effect.</source>
        <translation>In %1 gibt es noch Dead Letters aus der Zeit vor dem Leeren. Es wurde also nicht ausgeführt.</translation>
    </message>
    <message>
        <source>Resolved manually in the journal: nothing was purged.</source>
        <translation>Im Journal manuell geklärt: Es wurde nichts geleert.</translation>
    </message>
    <message>
        <source>You can try again.</source>
        <translation>Sie können es erneut versuchen.</translation>
    </message>
    <message>
        <source>The purge failed. Nothing changed. %1</source>
        <translation>Das Leeren ist fehlgeschlagen. Es wurde nichts geändert. %1</translation>
    </message>
    <message>
        <source>Check the DLQ, then record the outcome under “Unfinished actions”.</source>
        <translation>Prüfen Sie die DLQ und tragen Sie das Ergebnis unter „Offene Aktionen“ ein.</translation>
    </message>
    <message>
        <source>Dead letters from before the purge remain, but the request is recent and may still take effect.</source>
        <translation>Es gibt noch Dead Letters aus der Zeit vor dem Leeren. Da die Anfrage erst kurz zurückliegt, kann sie noch wirksam werden.</translation>
    </message>
    <message>
        <source>Dead letters from about the time of the purge remain. They do not show whether the purge ran before they failed or did not run at all.</source>
        <translation>Es gibt noch Dead Letters etwa vom Zeitpunkt des Leerens. Sie zeigen nicht, ob davor oder gar nicht geleert wurde.</translation>
    </message>
    <message>
        <source>It is unknown whether the dead letters of %1 were purged. %2</source>
        <translation>Es ist unbekannt, ob die DLQ von %1 geleert wurde. %2</translation>
    </message>
    <message>
        <source>Refresh and check the DLQ, then resolve the outcome under “Unfinished actions”.</source>
        <translation>Aktualisieren und prüfen Sie die DLQ. Klären Sie dann das Ergebnis unter „Offene Aktionen“.</translation>
    </message>
    <message>
        <source>must be of type %1.</source>
        <translation>muss vom Typ %1 sein.</translation>
    </message>
    <message>
        <source>must be one of %1.</source>
        <translation>muss einer der Werte %1 sein.</translation>
    </message>
    <message>
        <source>must be %1.</source>
        <translation>muss %1 sein.</translation>
    </message>
    <message>
        <source>must match the pattern %1.</source>
        <translation>muss dem Muster %1 entsprechen.</translation>
    </message>
    <message>
        <source>must be at least %1.</source>
        <translation>muss mindestens %1 sein.</translation>
    </message>
    <message>
        <source>must be at most %1.</source>
        <translation>darf höchstens %1 sein.</translation>
    </message>
    <message>
        <source>must be greater than %1.</source>
        <translation>muss größer als %1 sein.</translation>
    </message>
    <message>
        <source>must be less than %1.</source>
        <translation>muss kleiner als %1 sein.</translation>
    </message>
    <message>
        <source>must be a multiple of %1.</source>
        <translation>muss ein Vielfaches von %1 sein.</translation>
    </message>
    <message>
        <source>length must be at least %1.</source>
        <translation>Länge muss mindestens %1 sein.</translation>
    </message>
    <message>
        <source>length must be at most %1.</source>
        <translation>Länge darf höchstens %1 sein.</translation>
    </message>
    <message>
        <source>number of items must be at least %1.</source>
        <translation>Anzahl der Elemente muss mindestens %1 sein.</translation>
    </message>
    <message>
        <source>number of items must be at most %1.</source>
        <translation>Anzahl der Elemente darf höchstens %1 sein.</translation>
    </message>
    <message>
        <source>number of properties must be at least %1.</source>
        <translation>Anzahl der Eigenschaften muss mindestens %1 sein.</translation>
    </message>
    <message>
        <source>number of properties must be at most %1.</source>
        <translation>Anzahl der Eigenschaften darf höchstens %1 sein.</translation>
    </message>
    <message>
        <source>required property “%1” is missing.</source>
        <translation>erforderliche Eigenschaft „%1“ fehlt.</translation>
    </message>
    <message>
        <source>property is not allowed.</source>
        <translation>Eigenschaft ist nicht erlaubt.</translation>
    </message>
    <message>
        <source>items must be unique.</source>
        <translation>Elemente müssen eindeutig sein.</translation>
    </message>
    <message>
        <source>must match at least one of the schema&apos;s alternatives.</source>
        <translation>muss mindestens einer Alternative des Schemas entsprechen.</translation>
    </message>
    <message>
        <source>must match exactly one of the schema&apos;s alternatives.</source>
        <translation>muss genau einer Alternative des Schemas entsprechen.</translation>
    </message>
    <message>
        <source>value is not allowed.</source>
        <translation>Wert ist nicht erlaubt.</translation>
    </message>
    <message>
        <source>no value is allowed here.</source>
        <translation>hier ist kein Wert erlaubt.</translation>
    </message>
    <message>
        <source>violates the schema keyword “%1”.</source>
        <translation>verletzt das Schema-Schlüsselwort „%1“.</translation>
    </message>
    <message>
        <source>A JSON Schema must be an object, true or false.</source>
        <translation>Ein JSON Schema muss ein Objekt, true oder false sein.</translation>
    </message>
    <message>
        <source>The schema exceeds the size limit (%1 or %2 tokens).</source>
        <translation>Das Schema überschreitet das Größenlimit (%1 oder %2 Token).</translation>
    </message>
    <message>
        <source>The schema is nested more than %1 levels deep.</source>
        <translation>Das Schema ist tiefer als %1 Ebenen verschachtelt.</translation>
    </message>
    <message>
        <source>Unsupported schema draft %1. Supported drafts: 2020-12, 2019-09, 7, 6 and 4.</source>
        <translation>Schemaversion %1 wird nicht unterstützt. Unterstützt: 2020-12, 2019-09, 7, 6 und 4.</translation>
    </message>
    <message>
        <source>The schema refers to %1, but external references are not fetched. Include the definition in the schema.</source>
        <translation>Das Schema verweist auf %1, externe Verweise werden aber nicht geladen. Nehmen Sie die Definition in das Schema auf.</translation>
    </message>
    <message>
        <source>The schema refers to %1, which it does not define.</source>
        <translation>Das Schema verweist auf %1, definiert es aber nicht.</translation>
    </message>
    <message>
        <source>The schema has an invalid value at %1.</source>
        <translation>Das Schema enthält bei %1 einen ungültigen Wert.</translation>
    </message>
    <message>
        <source>(root)</source>
        <translation>(Wurzel)</translation>
    </message>
    <message>
        <source>The schema pattern %1 is not a valid regular expression.</source>
        <translation>Das Muster %1 im Schema ist kein gültiger regulärer Ausdruck.</translation>
    </message>
    <message>
        <source>The schema cannot be used: %1</source>
        <translation>Das Schema ist nicht verwendbar: %1</translation>
    </message>
    <message>
        <source>(root): %1</source>
        <comment>a place, and what is wrong there</comment>
        <translation>(Wurzel): %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a place, and what is wrong there</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>The schema is not valid JSON. %1</source>
        <translation>Das Schema ist kein gültiges JSON. %1</translation>
    </message>
    <message>
        <source>Schema validation skipped: the payload is not JSON.</source>
        <translation>Schemaprüfung übersprungen: Die Payload ist kein JSON.</translation>
    </message>
    <message>
        <source>Schema validation skipped: the payload is larger than %1.</source>
        <translation>Schemaprüfung übersprungen: Die Payload ist größer als %1.</translation>
    </message>
    <message>
        <source>Schema validation skipped: the payload is nested more than %1 levels deep.</source>
        <translation>Schemaprüfung übersprungen: Die Payload ist tiefer als %1 Ebenen verschachtelt.</translation>
    </message>
    <message>
        <source>Schema validation skipped: the schema has a circular reference.</source>
        <translation>Schemaprüfung übersprungen: Das Schema enthält einen Zirkelbezug.</translation>
    </message>
    <message>
        <source>Schema validation skipped: it exceeds the work limit for one payload.</source>
        <translation>Schemaprüfung übersprungen: Sie überschreitet das Aufwandslimit für eine Payload.</translation>
    </message>
    <message>
        <source>No payloads to infer a schema from.</source>
        <translation>Keine Payloads, aus denen sich ein Schema ableiten lässt.</translation>
    </message>
    <message>
        <source>Sample %1 is not valid JSON. %2</source>
        <translation>Beispiel %1 ist kein gültiges JSON. %2</translation>
    </message>
    <message>
        <source>Missing closing quote.</source>
        <translation>Schließendes Anführungszeichen fehlt.</translation>
    </message>
    <message>
        <source>Missing closing bracket. To search for a bracket, put it in quotes.</source>
        <translation>Schließende Klammer fehlt. Setzen Sie eine Klammer in Anführungszeichen, um sie zu suchen.</translation>
    </message>
    <message>
        <source>Unexpected closing bracket. To search for a bracket, put it in quotes.</source>
        <translation>Unerwartete schließende Klammer. Setzen Sie eine Klammer in Anführungszeichen, um sie zu suchen.</translation>
    </message>
    <message>
        <source>Missing search term. To search for &quot;and&quot;, &quot;or&quot; or &quot;not&quot;, put it in quotes.</source>
        <translation>Suchbegriff fehlt. Setzen Sie &quot;and&quot;, &quot;or&quot; oder &quot;not&quot; in Anführungszeichen, um danach zu suchen.</translation>
    </message>
    <message>
        <source>Missing value.</source>
        <translation>Wert fehlt.</translation>
    </message>
    <message>
        <source>Expected a number, such as 3, &gt;=3 or 1..3.</source>
        <translation>Zahl erwartet, z. B. 3, &gt;=3 oder 1..3.</translation>
    </message>
    <message>
        <source>Expected a size, such as &gt;1MB, &lt;500 or 1kB..2kB.</source>
        <translation>Größe erwartet, z. B. &gt;1MB, &lt;500 oder 1kB..2kB.</translation>
    </message>
    <message>
        <source>Expected a time, such as today, 2h, 2026-07-01 or 2026-07-01..2026-07-02T10:00.</source>
        <translation>Zeitangabe erwartet, z. B. today, 2h, 2026-07-01 oder 2026-07-01..2026-07-02T10:00.</translation>
    </message>
    <message>
        <source>Invalid JSON Pointer. Example: /customer/id</source>
        <translation>Ungültiger JSON Pointer. Beispiel: /customer/id</translation>
    </message>
    <message>
        <source>Invalid JSONPath. Examples: $.customer.id, $.items[*].sku</source>
        <translation>Ungültiger JSONPath. Beispiele: $.customer.id, $.items[*].sku</translation>
    </message>
    <message>
        <source>The response has an unexpected format.</source>
        <translation>Die Antwort hat ein unerwartetes Format.</translation>
    </message>
    <message>
        <source>The broker keeps returning the same messages, so the list never ends.</source>
        <translation>Der Broker liefert immer wieder dieselben Nachrichten, sodass die Liste nicht endet.</translation>
    </message>
    <message>
        <source>The response could not be decompressed.</source>
        <translation>Die Antwort konnte nicht entpackt werden.</translation>
    </message>
    <message>
        <source>The response is not from this type of broker.</source>
        <translation>Die Antwort stammt nicht von diesem Broker-Typ.</translation>
    </message>
    <message>
        <source>Refresh. If the error persists, this broker version may be unsupported.</source>
        <translation>Aktualisieren Sie. Bleibt der Fehler, wird diese Broker-Version möglicherweise nicht unterstützt.</translation>
    </message>
    <message>
        <source>Select a single queue or consumer group, or try again shortly.</source>
        <translation>Wählen Sie eine einzelne Queue oder Consumer-Gruppe oder versuchen Sie es gleich erneut.</translation>
    </message>
    <message>
        <source>Refresh. If the error persists, check any proxy or gateway in front of the broker.</source>
        <translation>Aktualisieren Sie. Bleibt der Fehler, prüfen Sie Proxys und Gateways vor dem Broker.</translation>
    </message>
    <message>
        <source>Check that the address points to a broker, not a website.</source>
        <translation>Prüfen Sie, ob die Adresse auf einen Broker und nicht auf eine Website verweist.</translation>
    </message>
    <message>
        <source>Another window is processing this message.</source>
        <translation>Ein anderes Fenster verarbeitet diese Nachricht.</translation>
    </message>
    <message>
        <source>An action is in progress. Nothing was changed.</source>
        <translation>Eine Aktion läuft. Es wurde nichts geändert.</translation>
    </message>
    <message>
        <source>The journal was not moved: another Dead Letter Office window or process is using it.</source>
        <translation>Das Journal wurde nicht verschoben: Ein anderes Fenster oder ein anderer Prozess von Dead Letter Office verwendet es.</translation>
    </message>
    <message>
        <source>The journal is available again and was not moved.</source>
        <translation>Das Journal ist wieder verfügbar und wurde nicht verschoben.</translation>
    </message>
    <message>
        <source>The broker rejected the request because it conflicts with the current state.</source>
        <translation>Der Broker hat die Anfrage wegen eines Konflikts mit dem aktuellen Zustand zurückgewiesen.</translation>
    </message>
    <message>
        <source>The broker could not be reached, or the connection was lost.</source>
        <translation>Der Broker ist nicht erreichbar, oder die Verbindung wurde unterbrochen.</translation>
    </message>
    <message>
        <source>The request to the broker timed out.</source>
        <translation>Zeitüberschreitung bei der Anfrage an den Broker.</translation>
    </message>
    <message>
        <source>A certificate or key file could not be read.</source>
        <translation>Eine Zertifikats- oder Schlüsseldatei konnte nicht gelesen werden.</translation>
    </message>
    <message>
        <source>A TLS connection could not be established.</source>
        <translation>Es konnte keine TLS-Verbindung hergestellt werden.</translation>
    </message>
    <message>
        <source>The broker rejected the credentials.</source>
        <translation>Der Broker hat die Zugangsdaten zurückgewiesen.</translation>
    </message>
    <message>
        <source>The credentials lack permission for this action.</source>
        <translation>Den Zugangsdaten fehlt die Berechtigung für diese Aktion.</translation>
    </message>
    <message>
        <source>The broker does not support this request.</source>
        <translation>Der Broker unterstützt diese Anfrage nicht.</translation>
    </message>
    <message>
        <source>The broker is throttling requests.</source>
        <translation>Der Broker drosselt Anfragen.</translation>
    </message>
    <message>
        <source>The broker is temporarily unable to handle the request.</source>
        <translation>Der Broker kann die Anfrage vorübergehend nicht bearbeiten.</translation>
    </message>
    <message>
        <source>The request failed after too many redirects.</source>
        <translation>Die Anfrage ist nach zu vielen Weiterleitungen fehlgeschlagen.</translation>
    </message>
    <message>
        <source>The request was redirected to an address that is not a broker.</source>
        <translation>Die Anfrage wurde an eine Adresse weitergeleitet, die kein Broker ist.</translation>
    </message>
    <message>
        <source>The broker rejected the request.</source>
        <translation>Der Broker hat die Anfrage zurückgewiesen.</translation>
    </message>
    <message>
        <source>The response exceeds the size limit.</source>
        <translation>Die Antwort überschreitet das Größenlimit.</translation>
    </message>
    <message>
        <source>The request was cancelled.</source>
        <translation>Die Anfrage wurde abgebrochen.</translation>
    </message>
    <message>
        <source>Wait for it to finish, then refresh.</source>
        <translation>Warten Sie den Abschluss ab und aktualisieren Sie.</translation>
    </message>
    <message>
        <source>Close the other Dead Letter Office windows first.</source>
        <translation>Schließen Sie zuerst die anderen Fenster von Dead Letter Office.</translation>
    </message>
    <message>
        <source>Refresh and review the current state.</source>
        <translation>Aktualisieren Sie und prüfen Sie den aktuellen Zustand.</translation>
    </message>
    <message>
        <source>Check the address, the network and that the broker is running, then refresh.</source>
        <translation>Prüfen Sie Adresse, Netzwerk und ob der Broker läuft. Aktualisieren Sie dann.</translation>
    </message>
    <message>
        <source>Refresh to see the current state.</source>
        <translation>Aktualisieren Sie, um den aktuellen Zustand zu sehen.</translation>
    </message>
    <message>
        <source>Check this connection&apos;s TLS settings.</source>
        <translation>Prüfen Sie die TLS-Einstellungen dieser Verbindung.</translation>
    </message>
    <message>
        <source>Re-enter the credentials. They may be incorrect or expired.</source>
        <translation>Geben Sie die Zugangsdaten erneut ein. Sie sind möglicherweise falsch oder abgelaufen.</translation>
    </message>
    <message>
        <source>Use credentials with the required permission, or contact the broker&apos;s administrator.</source>
        <translation>Verwenden Sie Zugangsdaten mit der nötigen Berechtigung oder wenden Sie sich an den Administrator des Brokers.</translation>
    </message>
    <message>
        <source>Refresh. Someone else may have handled it.</source>
        <translation>Aktualisieren Sie. Möglicherweise hat es jemand anderes bearbeitet.</translation>
    </message>
    <message>
        <source>See the journal notice at the top of the window.</source>
        <translation>Beachten Sie den Hinweis zum Journal oben im Fenster.</translation>
    </message>
    <message>
        <source>Try again in %1 s.</source>
        <translation>Versuchen Sie es in %1 s erneut.</translation>
    </message>
    <message>
        <source>Try again shortly.</source>
        <translation>Versuchen Sie es gleich erneut.</translation>
    </message>
    <message>
        <source>Select a single queue or consumer group to load less at once.</source>
        <translation>Wählen Sie eine einzelne Queue oder Consumer-Gruppe, um weniger auf einmal zu laden.</translation>
    </message>
    <message>
        <source>%1 (HTTP %2)</source>
        <translation>%1 (HTTP %2)</translation>
    </message>
    <message>
        <source>%1 Location: “%2”.</source>
        <translation>%1 Stelle: „%2“.</translation>
    </message>
    <message>
        <source>%1 Response (HTTP %3): “%2”</source>
        <translation>%1 Antwort (HTTP %3): „%2“</translation>
    </message>
    <message>
        <source>The connections could not be saved. Nothing was changed. Reason: “%1”</source>
        <translation>Die Verbindungen konnten nicht gespeichert werden. Es wurde nichts geändert. Grund: „%1“</translation>
    </message>
    <message>
        <source>Check the settings folder&apos;s free space and permissions, then try again. Another window may also be saving.</source>
        <translation>Prüfen Sie Speicherplatz und Berechtigungen des Einstellungsordners und versuchen Sie es erneut. Möglicherweise speichert gerade auch ein anderes Fenster.</translation>
    </message>
    <message>
        <source>The connections file cannot be read and will not be overwritten. New connections will not be saved. Reason: “%1”</source>
        <translation>Die Verbindungsdatei ist nicht lesbar und wird nicht überschrieben. Neue Verbindungen werden nicht gespeichert. Grund: „%1“</translation>
    </message>
    <message>
        <source>Check the settings folder&apos;s permissions, then restart Dead Letter Office.</source>
        <translation>Prüfen Sie die Berechtigungen des Einstellungsordners und starten Sie Dead Letter Office neu.</translation>
    </message>
    <message>
        <source>%1 It is unknown whether the request took effect.</source>
        <translation>%1 Es ist unbekannt, ob die Anfrage ausgeführt wurde.</translation>
    </message>
    <message>
        <source>Do not retry until you have checked the outcome.</source>
        <translation>Wiederholen Sie sie erst, wenn Sie das Ergebnis geprüft haben.</translation>
    </message>
    <message>
        <source>Not supported by this broker version.</source>
        <translation>Von dieser Broker-Version nicht unterstützt.</translation>
    </message>
    <message>
        <source>Not supported by this broker type.</source>
        <translation>Von diesem Broker-Typ nicht unterstützt.</translation>
    </message>
    <message>
        <source>This feature is undocumented for this broker. If you know that it works, enable it in the connection settings.</source>
        <translation>Diese Funktion ist für diesen Broker nicht dokumentiert. Wenn Sie wissen, dass sie funktioniert, aktivieren Sie sie in den Verbindungseinstellungen.</translation>
    </message>
    <message>
        <source>This connection&apos;s credentials lack permission for this action.</source>
        <translation>Den Zugangsdaten dieser Verbindung fehlt die Berechtigung für diese Aktion.</translation>
    </message>
    <message>
        <source>The broker&apos;s proxy blocks this request.</source>
        <translation>Der Proxy des Brokers blockiert diese Anfrage.</translation>
    </message>
    <message>
        <source>Not connected yet, so the broker&apos;s capabilities are unknown.</source>
        <translation>Noch nicht verbunden, daher ist der Funktionsumfang des Brokers unbekannt.</translation>
    </message>
    <message>
        <source>This connection is read-only. Unlock it to send or delete.</source>
        <translation>Diese Verbindung ist schreibgeschützt. Entsperren Sie sie zum Senden oder Löschen.</translation>
    </message>
    <message>
        <source>No message is selected.</source>
        <translation>Keine Nachricht ausgewählt.</translation>
    </message>
    <message>
        <source>Select a single message.</source>
        <translation>Wählen Sie eine einzelne Nachricht aus.</translation>
    </message>
    <message>
        <source>The message&apos;s ID contains characters that this broker would misinterpret, so a different message could be affected.</source>
        <translation>Die ID der Nachricht enthält Zeichen, die dieser Broker falsch interpretieren würde. Eine andere Nachricht könnte betroffen sein.</translation>
    </message>
    <message>
        <source>The broker has reclaimed this message&apos;s partition. The message can only be read.</source>
        <translation>Der Broker hat die Partition dieser Nachricht freigegeben. Die Nachricht kann nur gelesen werden.</translation>
    </message>
    <message>
        <source>Deleting it requires receiving messages from its queue, whose own redrive policy may then move them to another queue.</source>
        <translation>Zum Löschen müssen Nachrichten der Queue empfangen werden. Deren eigene Redrive-Richtlinie kann sie dann in eine andere Queue verschieben.</translation>
    </message>
    <message>
        <source>No queue is known to use this one as its DLQ. Its messages may be waiting for a consumer.</source>
        <translation>Keine bekannte Queue nutzt diese als DLQ. Ihre Nachrichten warten möglicherweise auf einen Consumer.</translation>
    </message>
    <message>
        <source>The payload is encrypted and cannot be decrypted locally.</source>
        <translation>Die Payload ist verschlüsselt und lässt sich lokal nicht entschlüsseln.</translation>
    </message>
    <message>
        <source>An action on this message is in progress.</source>
        <translation>Für diese Nachricht läuft eine Aktion.</translation>
    </message>
    <message>
        <source>The journal is unavailable. Nothing can be sent or deleted without it.</source>
        <translation>Das Journal ist nicht verfügbar. Ohne Journal kann nichts gesendet oder gelöscht werden.</translation>
    </message>
    <message>
        <source>An earlier action on this message is unfinished. Resolve it first under “Unfinished actions”.</source>
        <translation>Eine frühere Aktion für diese Nachricht ist noch offen. Klären Sie sie zuerst unter „Offene Aktionen“.</translation>
    </message>
    <message>
        <source>The payload is not valid JSON, which this broker requires.</source>
        <translation>Die Payload ist kein gültiges JSON, das dieser Broker aber verlangt.</translation>
    </message>
    <message>
        <source>The payload has invalid UTF-8 at byte %1, which this broker cannot store.</source>
        <translation>Die Payload enthält bei Byte %1 ungültiges UTF-8, das dieser Broker nicht speichern kann.</translation>
    </message>
    <message>
        <source>This broker cannot store the unpaired surrogate (\ud800–\udfff) at byte %1.</source>
        <translation>Dieser Broker kann das einzelne Surrogat (\ud800–\udfff) bei Byte %1 nicht speichern.</translation>
    </message>
    <message>
        <source>This broker cannot store the character \u0000 at byte %1.</source>
        <translation>Dieser Broker kann das Zeichen \u0000 bei Byte %1 nicht speichern.</translation>
    </message>
    <message>
        <source>The number at byte %1 is too large for this broker.</source>
        <translation>Die Zahl bei Byte %1 ist für diesen Broker zu groß.</translation>
    </message>
    <message>
        <source>The payload exceeds this broker&apos;s size limit.</source>
        <translation>Die Payload überschreitet das Größenlimit dieses Brokers.</translation>
    </message>
    <message>
        <source>This broker does not accept the character at byte %1.</source>
        <translation>Dieser Broker akzeptiert das Zeichen bei Byte %1 nicht.</translation>
    </message>
    <message>
        <source>This broker does not accept an empty payload.</source>
        <translation>Dieser Broker akzeptiert keine leere Payload.</translation>
    </message>
    <message>
        <source>The payload exceeds this broker&apos;s nesting limit at byte %1.</source>
        <translation>Die Payload ist ab Byte %1 für diesen Broker zu tief verschachtelt.</translation>
    </message>
    <message>
        <source>This broker would reject the payload (%1).</source>
        <translation>Dieser Broker würde die Payload zurückweisen (%1).</translation>
    </message>
    <message>
        <source>Refresh and check the DLQ, then record the outcome under “Unfinished actions”.</source>
        <translation>Aktualisieren und prüfen Sie die DLQ. Tragen Sie dann das Ergebnis unter „Offene Aktionen“ ein.</translation>
    </message>
    <message>
        <source>Look for the message in %1, then record whether it arrived under “Unfinished actions”.</source>
        <translation>Suchen Sie die Nachricht in %1 und tragen Sie unter „Offene Aktionen“ ein, ob sie angekommen ist.</translation>
    </message>
    <message>
        <source>Nothing was done: this connection is read-only.</source>
        <translation>Nicht ausgeführt: Diese Verbindung ist schreibgeschützt.</translation>
    </message>
    <message>
        <source>Nothing was done: not connected to the broker.</source>
        <translation>Nicht ausgeführt: keine Verbindung zum Broker.</translation>
    </message>
    <message>
        <source>Reconnect, then check the message again.</source>
        <translation>Verbinden Sie sich erneut und prüfen Sie die Nachricht noch einmal.</translation>
    </message>
    <message>
        <source>Nothing was done: the broker or the credentials do not allow it.</source>
        <translation>Nicht ausgeführt: Der Broker oder die Zugangsdaten erlauben es nicht.</translation>
    </message>
    <message>
        <source>Nothing was sent: no destination queue was specified.</source>
        <translation>Nicht gesendet: Es wurde keine Ziel-Queue angegeben.</translation>
    </message>
    <message>
        <source>Specify a queue.</source>
        <translation>Geben Sie eine Queue an.</translation>
    </message>
    <message>
        <source>Nothing was sent: the broker does not report the source queue.</source>
        <translation>Nicht gesendet: Der Broker meldet die Quell-Queue nicht.</translation>
    </message>
    <message>
        <source>If you want a duplicate, confirm that it should be sent again.</source>
        <translation>Wenn Sie ein Duplikat möchten, bestätigen Sie das erneute Senden.</translation>
    </message>
    <message>
        <source>Nothing was sent: an action on this message is already in progress.</source>
        <translation>Nicht gesendet: Für diese Nachricht läuft bereits eine Aktion.</translation>
    </message>
    <message>
        <source>Nothing was sent: another window is processing this message.</source>
        <translation>Nicht gesendet: Ein anderes Fenster verarbeitet diese Nachricht.</translation>
    </message>
    <message>
        <source>Nothing was sent: an earlier action on this message has an unknown outcome.</source>
        <translation>Nicht gesendet: Das Ergebnis einer früheren Aktion für diese Nachricht ist unbekannt.</translation>
    </message>
    <message>
        <source>Resolve it first.</source>
        <translation>Klären Sie es zuerst.</translation>
    </message>
    <message>
        <source>Nothing was sent. %1</source>
        <translation>Es wurde nichts gesendet. %1</translation>
    </message>
    <message>
        <source>Nothing was done. %1</source>
        <translation>Nicht ausgeführt. %1</translation>
    </message>
    <message>
        <source>Nothing was sent: the journal is unavailable.</source>
        <translation>Nicht gesendet: Das Journal ist nicht verfügbar.</translation>
    </message>
    <message>
        <source>Nothing was sent: a header is invalid. %1</source>
        <translation>Nicht gesendet: Ein Header ist ungültig. %1</translation>
    </message>
    <message>
        <source>Correct the headers and try again.</source>
        <translation>Korrigieren Sie die Header und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Refused. Nothing changed.%1</source>
        <translation>Abgelehnt. Es wurde nichts geändert.%1</translation>
    </message>
    <message>
        <source>The message is still in the DLQ, so it was not replayed.</source>
        <translation>Die Nachricht ist noch in der DLQ. Das Replay wurde also nicht ausgeführt.</translation>
    </message>
    <message>
        <source>Resolved manually in the journal: the dead letter was not deleted.</source>
        <translation>Im Journal manuell geklärt: Der Dead Letter wurde nicht gelöscht.</translation>
    </message>
    <message>
        <source>Resolved manually in the journal: the message did not arrive.</source>
        <translation>Im Journal manuell geklärt: Die Nachricht ist nicht angekommen.</translation>
    </message>
    <message>
        <source>The message is still in the DLQ and cannot be deleted from here. %1</source>
        <translation>Die Nachricht ist noch in der DLQ und kann von hier aus nicht gelöscht werden. %1</translation>
    </message>
    <message>
        <source>The connection was closed before anything was sent.</source>
        <translation>Die Verbindung wurde geschlossen, bevor etwas gesendet wurde.</translation>
    </message>
    <message>
        <source>The connection was locked before anything was sent.</source>
        <translation>Die Verbindung wurde gesperrt, bevor etwas gesendet wurde.</translation>
    </message>
    <message>
        <source>The action failed. Nothing changed, and the dead letter was kept.%1</source>
        <translation>Die Aktion ist fehlgeschlagen. Es wurde nichts geändert, der Dead Letter bleibt erhalten.%1</translation>
    </message>
    <message>
        <source>Check the message in the destination. If it is correct, delete the dead letter.</source>
        <translation>Prüfen Sie die Nachricht im Ziel. Ist sie korrekt, löschen Sie den Dead Letter.</translation>
    </message>
    <message>
        <source>This run sends the message once, for another consumer group&apos;s dead letter.</source>
        <translation>Dieser Lauf sendet die Nachricht einmal, für den Dead Letter einer anderen Consumer-Gruppe.</translation>
    </message>
    <message>
        <source>%1 already contains the replayed message%2, from an earlier attempt or someone else&apos;s replay. No duplicate was created, and the dead letter was kept.</source>
        <translation>%1 enthält die Nachricht dieses Replays bereits%2, aus einem früheren Versuch oder von jemand anderem. Es entstand kein Duplikat, der Dead Letter bleibt erhalten.</translation>
    </message>
    <message>
        <source>%1 already contains one copy of this message%2. The journal shows no earlier send of this dead letter: it was sent for another consumer group, someone else sent the same fix, or a proxy repeated the request. No duplicate was created, and the dead letter was kept.</source>
        <translation>%1 enthält diese Nachricht bereits einmal%2. Laut Journal wurde dieser Dead Letter noch nicht gesendet: Die Nachricht wurde für eine andere Consumer-Gruppe gesendet, jemand anderes hat dieselbe Korrektur gesendet, oder ein Proxy hat die Anfrage wiederholt. Es entstand kein Duplikat, der Dead Letter bleibt erhalten.</translation>
    </message>
    <message>
        <source>Finish deleting the dead letter. Do not send it again.</source>
        <translation>Schließen Sie das Löschen des Dead Letters ab. Senden Sie ihn nicht erneut.</translation>
    </message>
    <message>
        <source>The message was sent to %1. It is unknown whether the dead letter was deleted.%2</source>
        <translation>Die Nachricht wurde an %1 gesendet. Ob der Dead Letter gelöscht wurde, ist unbekannt.%2</translation>
    </message>
    <message>
        <source>The message was sent to %1. The dead letter was not deleted because the journal could not be written.</source>
        <translation>Die Nachricht wurde an %1 gesendet. Der Dead Letter wurde nicht gelöscht, weil das Journal nicht geschrieben werden konnte.</translation>
    </message>
    <message>
        <source>Check the data folder&apos;s free space and permissions, then finish deleting the dead letter. Do not send it again.</source>
        <translation>Prüfen Sie Speicherplatz und Berechtigungen des Datenordners und schließen Sie dann das Löschen des Dead Letters ab. Senden Sie ihn nicht erneut.</translation>
    </message>
    <message>
        <source>The message was sent to %1. The connection was closed before the dead letter was deleted.</source>
        <translation>Die Nachricht wurde an %1 gesendet. Die Verbindung wurde geschlossen, bevor der Dead Letter gelöscht wurde.</translation>
    </message>
    <message>
        <source>The message was sent to %1. The dead letter cannot be deleted from here. %2</source>
        <translation>Die Nachricht wurde an %1 gesendet. Der Dead Letter kann von hier aus nicht gelöscht werden. %2</translation>
    </message>
    <message>
        <source>Do not send it again. Once it has been handled, resolve it under “Unfinished actions”.</source>
        <translation>Senden Sie ihn nicht erneut. Klären Sie die Aktion unter „Offene Aktionen“, sobald er bearbeitet ist.</translation>
    </message>
    <message>
        <source>Resolved manually in the journal: the message arrived in %1. The dead letter has not been deleted yet.</source>
        <translation>Im Journal manuell geklärt: Die Nachricht ist in %1 angekommen. Der Dead Letter wurde noch nicht gelöscht.</translation>
    </message>
    <message>
        <source>The message had already arrived from an earlier attempt, and no duplicate was created. The dead letter was not deleted.%1</source>
        <translation>Die Nachricht war schon bei einem früheren Versuch angekommen; es entstand kein Duplikat. Der Dead Letter wurde nicht gelöscht.%1</translation>
    </message>
    <message>
        <source>The first attempt was not stored, so the message has now been sent to %1. The dead letter was not deleted.%2</source>
        <translation>Der erste Versuch wurde nicht gespeichert, daher wurde die Nachricht jetzt an %1 gesendet. Der Dead Letter wurde nicht gelöscht.%2</translation>
    </message>
    <message>
        <source>The message was sent to %1, but the dead letter was not deleted.%2</source>
        <translation>Die Nachricht wurde an %1 gesendet, der Dead Letter aber nicht gelöscht.%2</translation>
    </message>
    <message>
        <source>The broker buffered the message but has not stored it yet, so it may never arrive. The dead letter was kept.</source>
        <translation>Der Broker hat die Nachricht gepuffert, aber noch nicht gespeichert. Sie kommt möglicherweise nie an. Der Dead Letter bleibt erhalten.</translation>
    </message>
    <message>
        <source>Resolve the outcome before sending it again.</source>
        <translation>Klären Sie das Ergebnis, bevor Sie erneut senden.</translation>
    </message>
    <message>
        <source>The message is still in the DLQ. On this broker, that does not show whether a copy was sent.</source>
        <translation>Die Nachricht ist noch in der DLQ. Bei diesem Broker zeigt das nicht, ob eine Kopie gesendet wurde.</translation>
    </message>
    <message>
        <source>Nothing was sent, but the journal could not be updated and lists the outcome as unknown.</source>
        <translation>Es wurde nichts gesendet, aber das Journal konnte nicht geschrieben werden und führt das Ergebnis als unbekannt.</translation>
    </message>
    <message>
        <source>Check the data folder&apos;s free space and permissions, then resolve the outcome under “Unfinished actions”.</source>
        <translation>Prüfen Sie Speicherplatz und Berechtigungen des Datenordners und klären Sie dann das Ergebnis unter „Offene Aktionen“.</translation>
    </message>
    <message>
        <source>The message is still in the DLQ, but the replay request is recent and may still take effect.</source>
        <translation>Die Nachricht ist noch in der DLQ. Da die Anfrage erst kurz zurückliegt, kann das Replay noch ausgeführt werden.</translation>
    </message>
    <message>
        <source>The connection was locked before the outcome was resolved. Nothing was sent.</source>
        <translation>Die Verbindung wurde gesperrt, bevor das Ergebnis geklärt war. Es wurde nichts gesendet.</translation>
    </message>
    <message>
        <source>Unlock it, then resolve the outcome.</source>
        <translation>Entsperren Sie sie und klären Sie dann das Ergebnis.</translation>
    </message>
    <message>
        <source>The payload was encrypted and was not kept, so the message cannot be resent to resolve the outcome. Nothing was sent.</source>
        <translation>Die Payload war verschlüsselt und wurde nicht aufbewahrt. Die Nachricht kann daher nicht zum Klären erneut gesendet werden. Es wurde nichts gesendet.</translation>
    </message>
    <message>
        <source>The broker responded with a different transaction ID, so it is unknown whether the message was stored.</source>
        <translation>Der Broker hat mit einer anderen Transaktions-ID geantwortet. Ob die Nachricht gespeichert wurde, ist daher unbekannt.</translation>
    </message>
    <message>
        <source>The connection was closed before the outcome was resolved.</source>
        <translation>Die Verbindung wurde geschlossen, bevor das Ergebnis geklärt war.</translation>
    </message>
    <message>
        <source>Reconnect, then resolve the outcome.</source>
        <translation>Verbinden Sie sich erneut und klären Sie dann das Ergebnis.</translation>
    </message>
    <message>
        <source>It is unknown whether the dead letter was deleted.</source>
        <translation>Es ist unbekannt, ob der Dead Letter gelöscht wurde.</translation>
    </message>
    <message>
        <source>Resolve the outcome before any further action on it.</source>
        <translation>Klären Sie das Ergebnis vor jeder weiteren Aktion.</translation>
    </message>
    <message>
        <source>It is unknown whether the message was sent.</source>
        <translation>Es ist unbekannt, ob die Nachricht gesendet wurde.</translation>
    </message>
    <message>
        <source>%1 The journal could not be updated and still lists this action as unfinished.</source>
        <translation>%1 Das Journal konnte nicht geschrieben werden und führt diese Aktion weiter als offen.</translation>
    </message>
    <message>
        <source>Also deleted other consumer groups&apos; dead letters with the same transaction ID: %1, and possibly more.</source>
        <translation>Auch Dead Letters anderer Consumer-Gruppen mit derselben Transaktions-ID wurden gelöscht: %1 und möglicherweise weitere.</translation>
    </message>
    <message numerus="yes">
        <source>Also deleted the dead letter(s) of %1 with the same transaction ID.</source>
        <translation>
            <numerusform>Auch der Dead Letter von %1 mit derselben Transaktions-ID wurde gelöscht.</numerusform>
            <numerusform>Auch die Dead Letters von %1 mit derselben Transaktions-ID wurden gelöscht.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Also deleted %Ln dead letter(s) of other consumer groups with the same transaction ID.</source>
        <translation>
            <numerusform>Auch %Ln Dead Letter einer anderen Consumer-Gruppe mit derselben Transaktions-ID wurde gelöscht.</numerusform>
            <numerusform>Auch %Ln Dead Letters anderer Consumer-Gruppen mit derselben Transaktions-ID wurden gelöscht.</numerusform>
        </translation>
    </message>
    <message>
        <source>Any dead letters of other consumer groups with the same transaction ID were also deleted.</source>
        <translation>Etwaige Dead Letters anderer Consumer-Gruppen mit derselben Transaktions-ID wurden ebenfalls gelöscht.</translation>
    </message>
    <message>
        <source>The dead letter was deleted.</source>
        <translation>Der Dead Letter wurde gelöscht.</translation>
    </message>
    <message>
        <source>The dead letter was kept.</source>
        <translation>Der Dead Letter bleibt erhalten.</translation>
    </message>
    <message>
        <source>Replayed to %1.</source>
        <translation>Replay nach %1 ausgeführt.</translation>
    </message>
    <message>
        <source>Sent to %1.</source>
        <translation>An %1 gesendet.</translation>
    </message>
    <message>
        <source>Republished to %1.</source>
        <translation>In %1 neu veröffentlicht.</translation>
    </message>
    <message>
        <source>New message ID: %1.</source>
        <translation>Neue Nachrichten-ID: %1.</translation>
    </message>
    <message>
        <source>New transaction ID: %1.</source>
        <translation>Neue Transaktions-ID: %1.</translation>
    </message>
    <message>
        <source>The message is no longer in the DLQ. It was deleted by this action or by someone else.</source>
        <translation>Die Nachricht ist nicht mehr in der DLQ. Sie wurde durch diese Aktion oder von jemand anderem gelöscht.</translation>
    </message>
    <message>
        <source>Resolved manually in the journal: the dead letter was deleted.</source>
        <translation>Im Journal manuell geklärt: Der Dead Letter wurde gelöscht.</translation>
    </message>
    <message>
        <source>Deleted. A copy is kept in the trash; decrypted payloads are not kept.</source>
        <translation>Gelöscht. Eine Kopie liegt im Papierkorb; entschlüsselte Payloads werden nicht aufbewahrt.</translation>
    </message>
    <message>
        <source>Deleted. %1 Copies are kept in the trash; decrypted payloads are not kept.</source>
        <translation>Gelöscht. %1 Kopien liegen im Papierkorb; entschlüsselte Payloads werden nicht aufbewahrt.</translation>
    </message>
    <message>
        <source>Check the destination for a duplicate.</source>
        <translation>Prüfen Sie das Ziel auf ein Duplikat.</translation>
    </message>
    <message>
        <source>The message is no longer in the DLQ. It is unknown whether this action or someone else deleted it.</source>
        <translation>Die Nachricht ist nicht mehr in der DLQ. Ob diese Aktion oder jemand anderes sie gelöscht hat, ist unbekannt.</translation>
    </message>
    <message>
        <source>If necessary, check who else works on this queue.</source>
        <translation>Prüfen Sie bei Bedarf, wer noch an dieser Queue arbeitet.</translation>
    </message>
    <message>
        <source>The dead letter is no longer in the DLQ, but this does not prove that the message reached %1. Someone else may have deleted it.</source>
        <translation>Der Dead Letter ist nicht mehr in der DLQ. Das beweist nicht, dass die Nachricht %1 erreicht hat: Jemand anderes kann ihn gelöscht haben.</translation>
    </message>
    <message>
        <source>Check %1 to confirm that the message arrived.</source>
        <translation>Prüfen Sie in %1, ob die Nachricht angekommen ist.</translation>
    </message>
    <message>
        <source>If it fails again, it returns as a new dead letter.</source>
        <translation>Schlägt die Nachricht erneut fehl, erscheint sie als neuer Dead Letter.</translation>
    </message>
    <message>
        <source>Sent to %1. The dead letter shares its transaction ID with another selected message and is deleted together with it.</source>
        <translation>An %1 gesendet. Der Dead Letter hat dieselbe Transaktions-ID wie eine andere ausgewählte Nachricht und wird mit ihr zusammen gelöscht.</translation>
    </message>
    <message>
        <source>The replayed message was found, so the replay succeeded. %1</source>
        <translation>Die Nachricht des Replays wurde gefunden, es war also erfolgreich. %1</translation>
    </message>
    <message>
        <source>The message had already arrived from an earlier attempt, and no duplicate was created. %1</source>
        <translation>Die Nachricht war schon bei einem früheren Versuch angekommen; es entstand kein Duplikat. %1</translation>
    </message>
    <message>
        <source>%1 The message has the same ID as an earlier attempt. If the broker still remembered that ID, it stored no duplicate, but it does not report this.</source>
        <translation>%1 Die Nachricht hat dieselbe ID wie ein früherer Versuch. Kannte der Broker diese ID noch, hat er kein Duplikat gespeichert; er meldet das aber nicht.</translation>
    </message>
    <message>
        <source>The first attempt was not stored, so the message has now been sent. %1</source>
        <translation>Der erste Versuch wurde nicht gespeichert, daher wurde die Nachricht jetzt gesendet. %1</translation>
    </message>
    <message>
        <source>The message is no longer in the DLQ, as expected after a replay. %1</source>
        <translation>Die Nachricht ist nicht mehr in der DLQ, wie nach einem Replay zu erwarten. %1</translation>
    </message>
    <message>
        <source> (run %1)</source>
        <translation> (Lauf %1)</translation>
    </message>
    <message>
        <source>See the message&apos;s history for details. Refresh to update the list.</source>
        <translation>Details stehen im Verlauf der Nachricht. Aktualisieren Sie die Liste.</translation>
    </message>
    <message>
        <source>Dead Letter Office already deleted it on %1%2, together with another dead letter for the same message. Nothing was done this time.</source>
        <translation>Dead Letter Office hat ihn bereits am %1%2 gelöscht, zusammen mit einem anderen Dead Letter derselben Nachricht. Diesmal wurde nichts ausgeführt.</translation>
    </message>
    <message>
        <source>Dead Letter Office already replayed it on %1%2. Nothing was done this time.</source>
        <translation>Dead Letter Office hat das Replay bereits am %1%2 ausgeführt. Diesmal wurde nichts ausgeführt.</translation>
    </message>
    <message>
        <source>Dead Letter Office already purged its DLQ on %1. Nothing was done this time.</source>
        <translation>Dead Letter Office hat die DLQ bereits am %1 geleert. Diesmal wurde nichts ausgeführt.</translation>
    </message>
    <message>
        <source>Dead Letter Office already deleted it on %1%2. Nothing was done this time.</source>
        <translation>Dead Letter Office hat die Nachricht bereits am %1%2 gelöscht. Diesmal wurde nichts ausgeführt.</translation>
    </message>
    <message>
        <source>Dead Letter Office already republished and deleted it on %1%2. Nothing was done this time.</source>
        <translation>Dead Letter Office hat die Nachricht bereits am %1%2 neu veröffentlicht und gelöscht. Diesmal wurde nichts ausgeführt.</translation>
    </message>
    <message>
        <source>It is deleted together with another dead letter that has the same transaction ID. Nothing is sent for it.</source>
        <translation>Wird zusammen mit einem anderen Dead Letter derselben Transaktions-ID gelöscht. Dafür wird nichts gesendet.</translation>
    </message>
    <message>
        <source>Refresh to update the list.</source>
        <translation>Aktualisieren Sie die Liste.</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>the least and the most of a stretch of time</comment>
        <translation>%1 bis %2</translation>
    </message>
    <message numerus="yes">
        <source>%n s</source>
        <comment>seconds</comment>
        <translation>
            <numerusform>%n s</numerusform>
            <numerusform>%n s</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n min</source>
        <comment>minutes</comment>
        <translation>
            <numerusform>%n min</numerusform>
            <numerusform>%n min</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n h</source>
        <comment>hours</comment>
        <translation>
            <numerusform>%n h</numerusform>
            <numerusform>%n h</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n d</source>
        <comment>days</comment>
        <translation>
            <numerusform>%n Tag</numerusform>
            <numerusform>%n Tagen</numerusform>
        </translation>
    </message>
    <message>
        <source>growing</source>
        <translation>steigend</translation>
    </message>
    <message>
        <source>shrinking</source>
        <translation>sinkend</translation>
    </message>
    <message>
        <source>steady</source>
        <translation>stabil</translation>
    </message>
    <message numerus="yes">
        <source>growing by about %Ln/min</source>
        <translation>
            <numerusform>steigt um ca. %Ln/min</numerusform>
            <numerusform>steigt um ca. %Ln/min</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>growing by about %Ln/h</source>
        <translation>
            <numerusform>steigt um ca. %Ln/h</numerusform>
            <numerusform>steigt um ca. %Ln/h</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>shrinking by about %Ln/min</source>
        <translation>
            <numerusform>sinkt um ca. %Ln/min</numerusform>
            <numerusform>sinkt um ca. %Ln/min</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>shrinking by about %Ln/h</source>
        <translation>
            <numerusform>sinkt um ca. %Ln/h</numerusform>
            <numerusform>sinkt um ca. %Ln/h</numerusform>
        </translation>
    </message>
    <message>
        <source>doubles in about %1</source>
        <comment>a time, as in 11 min</comment>
        <translation>verdoppelt sich in ca. %1</translation>
    </message>
    <message>
        <source>empty in about %1</source>
        <comment>a time, as in 40 min</comment>
        <translation>leer in ca. %1</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>growing by about 12 an hour, doubles in about 11 min</comment>
        <translation>%1, %2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln min</source>
        <translation>
            <numerusform>%Ln min</numerusform>
            <numerusform>%Ln min</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln h</source>
        <translation>
            <numerusform>%Ln h</numerusform>
            <numerusform>%Ln h</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <translation>
            <numerusform>%Ln Tag</numerusform>
            <numerusform>%Ln Tage</numerusform>
        </translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>Offline</translation>
    </message>
    <message>
        <source>No updates</source>
        <translation>Keine neuen Daten</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Verbindung wird hergestellt…</translation>
    </message>
    <message>
        <source>PNG image (*.png)</source>
        <translation>PNG-Bild (*.png)</translation>
    </message>
    <message>
        <source>SVG image (*.svg)</source>
        <translation>SVG-Bild (*.svg)</translation>
    </message>
    <message numerus="yes">
        <source>⋯ %Ln unchanged line(s) hidden</source>
        <translation>
            <numerusform>⋯ %Ln unveränderte Zeile ausgeblendet</numerusform>
            <numerusform>⋯ %Ln unveränderte Zeilen ausgeblendet</numerusform>
        </translation>
    </message>
    <message>
        <source>all dead letters in %1</source>
        <translation>alle Dead Letters in %1</translation>
    </message>
    <message>
        <source>all dead letters in %1 › %2</source>
        <translation>alle Dead Letters in %1 › %2</translation>
    </message>
    <message>
        <source>%1, message %2</source>
        <translation>%1, Nachricht %2</translation>
    </message>
    <message>
        <source>%1 › %2, transaction %3</source>
        <translation>%1 › %2, Transaktion %3</translation>
    </message>
    <message>
        <source>%1, failed %2</source>
        <translation>%1, fehlgeschlagen %2</translation>
    </message>
    <message>
        <source>%1 › %2, failed %3</source>
        <translation>%1 › %2, fehlgeschlagen %3</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>Replay</translation>
    </message>
    <message>
        <source>Republish and delete</source>
        <translation>Neu veröffentlichen und löschen</translation>
    </message>
    <message>
        <source>Republish a copy</source>
        <translation>Kopie neu veröffentlichen</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Purge</source>
        <translation>Leeren</translation>
    </message>
    <message>
        <source>Server-side redrive</source>
        <translation>Serverseitiger Redrive</translation>
    </message>
    <message>
        <source>Republish to queue</source>
        <translation>In Queue neu veröffentlichen</translation>
    </message>
    <message>
        <source>The message was sent to %1. The request to delete the original got no response.</source>
        <translation>Die Nachricht wurde an %1 gesendet. Die Anfrage zum Löschen des Originals blieb ohne Antwort.</translation>
    </message>
    <message>
        <source>Planned; nothing has been sent yet.</source>
        <translation>Geplant; es wurde noch nichts gesendet.</translation>
    </message>
    <message>
        <source>The request was started but got no response.</source>
        <translation>Die Anfrage wurde gestartet, blieb aber ohne Antwort.</translation>
    </message>
    <message>
        <source>The delete request was started but got no response.</source>
        <translation>Die Löschanfrage wurde gestartet, blieb aber ohne Antwort.</translation>
    </message>
    <message>
        <source>%1 Note: “%2”</source>
        <translation>%1 Notiz: „%2“</translation>
    </message>
    <message>
        <source>Checks whether the DLQ still holds messages that failed before the purge.</source>
        <translation>Prüft, ob die DLQ noch Nachrichten enthält, die vor dem Leeren fehlgeschlagen sind.</translation>
    </message>
    <message>
        <source>Nothing is purged or sent.</source>
        <translation>Es wird nichts geleert oder gesendet.</translation>
    </message>
    <message>
        <source>Checks whether the broker has a server-side redrive that started at that time.</source>
        <translation>Prüft, ob der Broker einen serverseitigen Redrive kennt, der zu diesem Zeitpunkt gestartet wurde.</translation>
    </message>
    <message>
        <source>No new redrive is started.</source>
        <translation>Es wird kein neuer Redrive gestartet.</translation>
    </message>
    <message>
        <source>Checks whether the dead letter is still in the DLQ.</source>
        <translation>Prüft, ob der Dead Letter noch in der DLQ ist.</translation>
    </message>
    <message>
        <source>Nothing is sent or deleted.</source>
        <translation>Es wird nichts gesendet oder gelöscht.</translation>
    </message>
    <message>
        <source>If so, it is deleted now, because the message was already sent.</source>
        <translation>Falls ja, wird er jetzt gelöscht, da die Nachricht bereits gesendet wurde.</translation>
    </message>
    <message>
        <source>If so, it is deleted now, as planned.</source>
        <translation>Falls ja, wird er jetzt wie geplant gelöscht.</translation>
    </message>
    <message>
        <source>The original stays in the DLQ, as planned.</source>
        <translation>Das Original bleibt wie geplant in der DLQ.</translation>
    </message>
    <message>
        <source>This only updates the journal. No request is sent to the broker.</source>
        <translation>Nur das Journal wird aktualisiert. An den Broker wird keine Anfrage gesendet.</translation>
    </message>
    <message>
        <source>The message was sent. Marking the dead letter as handled closes the action and ends its reminders.</source>
        <translation>Die Nachricht wurde gesendet. Wenn Sie den Dead Letter als erledigt markieren, wird die Aktion geschlossen und nicht mehr gemeldet.</translation>
    </message>
    <message>
        <source>If the dead letter is still in the DLQ, sending it again later creates a duplicate.</source>
        <translation>Ist der Dead Letter noch in der DLQ, erzeugt ein späteres erneutes Senden ein Duplikat.</translation>
    </message>
    <message>
        <source>Records that the dead letters were purged and closes the action.</source>
        <translation>Vermerkt, dass die DLQ geleert wurde, und schließt die Aktion.</translation>
    </message>
    <message>
        <source>Records that nothing was purged. You can then purge again.</source>
        <translation>Vermerkt, dass nichts geleert wurde. Danach können Sie erneut leeren.</translation>
    </message>
    <message>
        <source>Records that the server-side redrive started and closes the action.</source>
        <translation>Vermerkt, dass der serverseitige Redrive gestartet wurde, und schließt die Aktion.</translation>
    </message>
    <message>
        <source>Records that the server-side redrive did not start. You can then start it again.</source>
        <translation>Vermerkt, dass der serverseitige Redrive nicht gestartet wurde. Danach können Sie ihn erneut starten.</translation>
    </message>
    <message>
        <source>Records that the dead letter was deleted and closes the action.</source>
        <translation>Vermerkt, dass der Dead Letter gelöscht wurde, und schließt die Aktion.</translation>
    </message>
    <message>
        <source>Records that the dead letter was not deleted. You can then redrive or delete it.</source>
        <translation>Vermerkt, dass der Dead Letter nicht gelöscht wurde. Danach sind Redrive und Löschen wieder möglich.</translation>
    </message>
    <message>
        <source>Records that the message did not reach %1. You can then send it again.</source>
        <translation>Vermerkt, dass die Nachricht %1 nicht erreicht hat. Danach können Sie sie erneut senden.</translation>
    </message>
    <message>
        <source>If it did arrive, sending it again creates a duplicate. Check the destination first.</source>
        <translation>Ist sie doch angekommen, erzeugt erneutes Senden ein Duplikat. Prüfen Sie zuerst das Ziel.</translation>
    </message>
    <message>
        <source>Records that the message reached %1.</source>
        <translation>Vermerkt, dass die Nachricht %1 erreicht hat.</translation>
    </message>
    <message>
        <source>This does not delete the original. The action stays in the list; use “Resolve…” to delete the original.</source>
        <translation>Das Original wird dabei nicht gelöscht. Die Aktion bleibt in der Liste; „Klären…“ löscht das Original.</translation>
    </message>
    <message>
        <source>If the message did not arrive, deleting the original loses it. Check the destination first.</source>
        <translation>Ist die Nachricht nicht angekommen, geht sie mit dem Löschen des Originals verloren. Prüfen Sie zuerst das Ziel.</translation>
    </message>
    <message>
        <source>This closes the action. If the message did not arrive, it will be missing from the destination. Check the destination first.</source>
        <translation>Die Aktion wird geschlossen. Ist die Nachricht nicht angekommen, fehlt sie im Ziel. Prüfen Sie zuerst das Ziel.</translation>
    </message>
    <message>
        <source>Not connected to the broker.</source>
        <translation>Keine Verbindung zum Broker.</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>a time; the name of who did it</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>Deleted along with another dead letter with the same transaction ID.</source>
        <translation>Zusammen mit einem anderen Dead Letter mit derselben Transaktions-ID gelöscht.</translation>
    </message>
    <message>
        <source>Started: %1.</source>
        <comment>the name of an action</comment>
        <translation>Gestartet: %1.</translation>
    </message>
    <message>
        <source>Note: “%1”</source>
        <translation>Notiz: „%1“</translation>
    </message>
    <message>
        <source>Reason: “%1”</source>
        <translation>Grund: „%1“</translation>
    </message>
    <message>
        <source>%1 The message was edited before sending.</source>
        <translation>%1 Die Nachricht wurde vor dem Senden bearbeitet.</translation>
    </message>
    <message>
        <source>Redrive of an earlier dead letter (%1): %2</source>
        <translation>Redrive eines früheren Dead Letters (%1): %2</translation>
    </message>
    <message>
        <source>After failing again (%1): %2</source>
        <translation>Nach erneutem Fehlschlag (%1): %2</translation>
    </message>
    <message>
        <source>Dead letter with the same content (%1): %2</source>
        <translation>Dead Letter mit gleichem Inhalt (%1): %2</translation>
    </message>
    <message>
        <source>Probably failed again (the only dead letter with the same content): %1</source>
        <translation>Vermutlich erneut fehlgeschlagen (einziger Dead Letter mit gleichem Inhalt): %1</translation>
    </message>
    <message>
        <source>Failed again: %1</source>
        <translation>Erneut fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>In progress</source>
        <translation>Läuft</translation>
    </message>
    <message>
        <source>Stopping</source>
        <translation>Wird gestoppt</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Gestoppt</translation>
    </message>
    <message>
        <source>Failed before completion</source>
        <translation>Vor Abschluss fehlgeschlagen</translation>
    </message>
    <message>
        <source>Outcome unknown</source>
        <translation>Ergebnis unbekannt</translation>
    </message>
    <message>
        <source>Finished</source>
        <translation>Beendet</translation>
    </message>
    <message>
        <source>Unrecognised status, checking again</source>
        <translation>Unbekannter Status, wird erneut abgefragt</translation>
    </message>
    <message>
        <source>count not reported</source>
        <translation>Anzahl nicht gemeldet</translation>
    </message>
    <message>
        <source>%1 of about %2 redriven</source>
        <translation>%1 von etwa %2 zurückgesendet</translation>
    </message>
    <message>
        <source>%1 redriven</source>
        <translation>%1 zurückgesendet</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>the state of a move, and how far it is</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1, %2 skipped</source>
        <translation>%1, %2 übersprungen</translation>
    </message>
    <message>
        <source>Skipped messages were in flight, or their source queue no longer exists.</source>
        <translation>Übersprungene Nachrichten wurden gerade empfangen, oder ihre Quell-Queue existiert nicht mehr.</translation>
    </message>
    <message>
        <source> (line %1)</source>
        <translation> (Zeile %1)</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>name of a connection and its address</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message numerus="yes">
        <source>The file omits %Ln decrypted payload(s). Messages without a payload cannot be republished.</source>
        <translation>
            <numerusform>In der Datei fehlt %Ln entschlüsselte Payload. Nachrichten ohne Payload können nicht neu veröffentlicht werden.</numerusform>
            <numerusform>In der Datei fehlen %Ln entschlüsselte Payloads. Nachrichten ohne Payload können nicht neu veröffentlicht werden.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln decrypted payload(s) will be omitted by default. Messages without a payload can be replayed or deleted, but not republished. Included payloads are visible to anyone who can read the file.</source>
        <translation>
            <numerusform>%Ln entschlüsselte Payload wird standardmäßig ausgelassen. Ohne Payload sind Replay und Löschen möglich, Neuveröffentlichen nicht. Gespeicherte Payloads sieht jeder, der die Datei lesen kann.</numerusform>
            <numerusform>%Ln entschlüsselte Payloads werden standardmäßig ausgelassen. Ohne Payload sind Replay und Löschen möglich, Neuveröffentlichen nicht. Gespeicherte Payloads sieht jeder, der die Datei lesen kann.</numerusform>
        </translation>
    </message>
    <message>
        <source>created by %1</source>
        <translation>erstellt von %1</translation>
    </message>
    <message>
        <source>for %1</source>
        <translation>für %1</translation>
    </message>
    <message>
        <source>Saved plan: %1</source>
        <translation>Gespeicherter Plan: %1</translation>
    </message>
    <message>
        <source>This plan was created for a different broker. Its messages are not in this broker&apos;s DLQs and can only be published here as new messages.</source>
        <translation>Dieser Plan wurde für einen anderen Broker erstellt. Seine Nachrichten liegen nicht in den DLQs dieses Brokers und können hier nur als neue Nachrichten veröffentlicht werden.</translation>
    </message>
    <message>
        <source>This plan also sends messages that may have been sent before, which may create duplicates.</source>
        <translation>Dieser Plan sendet auch Nachrichten, die möglicherweise schon gesendet wurden. Dabei können Duplikate entstehen.</translation>
    </message>
    <message>
        <source>Payloads are read from the file during the run. Do not change the file until the run ends. A dry run shows which messages the patch applies to.</source>
        <translation>Die Payloads werden während des Laufs aus der Datei gelesen. Ändern Sie die Datei bis zu dessen Ende nicht. Ein Probelauf zeigt, auf welche Nachrichten der Patch anwendbar ist.</translation>
    </message>
    <message>
        <source>Exported %1 from %2. Each message is published as a new message. Nothing is deleted.</source>
        <translation>Exportiert am %1 aus %2. Jede Nachricht wird als neue Nachricht veröffentlicht. Es wird nichts gelöscht.</translation>
    </message>
    <message>
        <source>The export is from a different broker. Check that the queue names are correct for this connection.</source>
        <translation>Der Export stammt von einem anderen Broker. Prüfen Sie, ob die Queue-Namen für diese Verbindung stimmen.</translation>
    </message>
    <message>
        <source>The file is truncated. Messages may be missing.</source>
        <translation>Die Datei ist unvollständig. Möglicherweise fehlen Nachrichten.</translation>
    </message>
    <message>
        <source>The file was modified after export. The payloads are unchanged; check the other fields.</source>
        <translation>Die Datei wurde nach dem Export geändert. Die Payloads sind unverändert; prüfen Sie die übrigen Felder.</translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln invalid line(s), starting at line %1.</source>
        <translation>
            <numerusform>%Ln ungültige Zeile übersprungen (Zeile %1).</numerusform>
            <numerusform>%Ln ungültige Zeilen übersprungen, zuerst Zeile %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>a queue and how many dead letters</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more queue(s)</source>
        <translation>
            <numerusform>und %Ln weitere Queue</numerusform>
            <numerusform>und %Ln weitere Queues</numerusform>
        </translation>
    </message>
    <message>
        <source>Partitions: %1. Consumer groups: %2.</source>
        <translation>Partitionen: %1. Consumer-Gruppen: %2.</translation>
    </message>
    <message>
        <source>Source: %1.</source>
        <translation>Quelle: %1.</translation>
    </message>
    <message>
        <source>Unless you specify a queue, messages return to their source and are delivered to its consumers.</source>
        <translation>Ohne Angabe einer Queue gehen die Nachrichten an ihre Quelle zurück und werden deren Consumern zugestellt.</translation>
    </message>
    <message numerus="yes">
        <source>The source queue is not reported for %Ln message(s).</source>
        <translation>
            <numerusform>Für %Ln Nachricht ist keine Quell-Queue gemeldet.</numerusform>
            <numerusform>Für %Ln Nachrichten ist keine Quell-Queue gemeldet.</numerusform>
        </translation>
    </message>
    <message>
        <source>Unless you specify a queue, such messages go to their DLQ.</source>
        <translation>Ohne Angabe einer Queue gehen solche Nachrichten in ihre DLQ.</translation>
    </message>
    <message>
        <source>Unless you specify a queue, such messages are refused.</source>
        <translation>Ohne Angabe einer Queue werden solche Nachrichten abgelehnt.</translation>
    </message>
    <message>
        <source>Interrupted</source>
        <translation>Unterbrochen</translation>
    </message>
    <message>
        <source>Only an interrupted run can be resumed.</source>
        <translation>Nur ein unterbrochener Lauf kann fortgesetzt werden.</translation>
    </message>
    <message>
        <source>To resume, open “%1” or another connection to the same broker.</source>
        <translation>Öffnen Sie zum Fortsetzen „%1“ oder eine andere Verbindung zu demselben Broker.</translation>
    </message>
    <message>
        <source>%1 not started</source>
        <translation>%1 nicht gestartet</translation>
    </message>
    <message>
        <source>%1 in progress</source>
        <translation>%1 in Bearbeitung</translation>
    </message>
    <message>
        <source>%1 done</source>
        <translation>%1 erledigt</translation>
    </message>
    <message>
        <source>%1 refused</source>
        <translation>%1 abgelehnt</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>%1 no longer in DLQ</source>
        <translation>%1 nicht mehr in der DLQ</translation>
    </message>
    <message>
        <source>%1 already in queue</source>
        <translation>%1 bereits in der Queue</translation>
    </message>
    <message>
        <source>%1 sent, delete not confirmed</source>
        <translation>%1 gesendet, Löschen nicht bestätigt</translation>
    </message>
    <message>
        <source>%1 unknown</source>
        <translation>%1 unbekannt</translation>
    </message>
    <message>
        <source>%1 skipped</source>
        <translation>%1 übersprungen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) replayed.</source>
        <translation>
            <numerusform>Replay für %Ln Nachricht ausgeführt.</numerusform>
            <numerusform>Replay für %Ln Nachrichten ausgeführt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) deleted.</source>
        <translation>
            <numerusform>%Ln Nachricht gelöscht.</numerusform>
            <numerusform>%Ln Nachrichten gelöscht.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) republished.</source>
        <translation>
            <numerusform>%Ln Nachricht neu veröffentlicht.</numerusform>
            <numerusform>%Ln Nachrichten neu veröffentlicht.</numerusform>
        </translation>
    </message>
    <message>
        <source>Skipped: another window, run or process is using this message.</source>
        <translation>Übersprungen: Ein anderes Fenster, ein anderer Lauf oder Prozess verwendet diese Nachricht.</translation>
    </message>
    <message>
        <source>Skipped: an earlier action on this message has an unknown outcome. Resolve it in “Unfinished actions”.</source>
        <translation>Übersprungen: Das Ergebnis einer früheren Aktion für diese Nachricht ist unbekannt. Klären Sie es unter „Offene Aktionen“.</translation>
    </message>
    <message numerus="yes">
        <source>Replay %Ln message(s)</source>
        <translation>
            <numerusform>Replay für %Ln Nachricht</numerusform>
            <numerusform>Replay für %Ln Nachrichten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Republish %Ln message(s)</source>
        <translation>
            <numerusform>%Ln Nachricht neu veröffentlichen</numerusform>
            <numerusform>%Ln Nachrichten neu veröffentlichen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Republish %Ln message(s) to queue</source>
        <translation>
            <numerusform>%Ln Nachricht in Queue neu veröffentlichen</numerusform>
            <numerusform>%Ln Nachrichten in Queue neu veröffentlichen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln message(s)</source>
        <translation>
            <numerusform>%Ln Nachricht löschen</numerusform>
            <numerusform>%Ln Nachrichten löschen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Replay %Ln message(s)</source>
        <translation>
            <numerusform>&amp;Replay für %Ln Nachricht ausführen</numerusform>
            <numerusform>&amp;Replay für %Ln Nachrichten ausführen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Republish %Ln message(s)</source>
        <translation>
            <numerusform>%Ln Nach&amp;richt neu veröffentlichen</numerusform>
            <numerusform>%Ln Nach&amp;richten neu veröffentlichen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Republish %Ln message(s) to queue</source>
        <translation>
            <numerusform>%Ln Nach&amp;richt in Queue neu veröffentlichen</numerusform>
            <numerusform>%Ln Nach&amp;richten in Queue neu veröffentlichen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Delete %Ln message(s)</source>
        <translation>
            <numerusform>%Ln Nachricht &amp;löschen</numerusform>
            <numerusform>%Ln Nachrichten &amp;löschen</numerusform>
        </translation>
    </message>
    <message>
        <source>Starts at %1</source>
        <translation>Start: %1</translation>
    </message>
    <message>
        <source>Saving the plan before starting…</source>
        <translation>Plan wird vor dem Start gespeichert…</translation>
    </message>
    <message>
        <source>Waiting for the broker</source>
        <translation>Warten auf den Broker</translation>
    </message>
    <message>
        <source>Replaying…</source>
        <translation>Replay läuft…</translation>
    </message>
    <message>
        <source>Republishing…</source>
        <translation>Wird neu veröffentlicht…</translation>
    </message>
    <message>
        <source>Republishing to queue…</source>
        <translation>Wird in Queue neu veröffentlicht…</translation>
    </message>
    <message>
        <source>Deleting…</source>
        <translation>Wird gelöscht…</translation>
    </message>
    <message>
        <source>Monitoring the canary…</source>
        <translation>Canary wird überwacht…</translation>
    </message>
    <message>
        <source>Pausing…</source>
        <translation>Wird pausiert…</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>Pausiert</translation>
    </message>
    <message>
        <source>Stopping…</source>
        <translation>Wird gestoppt…</translation>
    </message>
    <message>
        <source>in %1 s</source>
        <translation>in %1 s</translation>
    </message>
    <message>
        <source>in %1 min</source>
        <translation>in %1 min</translation>
    </message>
    <message>
        <source>in %1 h %2 min</source>
        <translation>in %1 h %2 min</translation>
    </message>
    <message>
        <source>in %1 d %2 h</source>
        <translation>in %1 d %2 h</translation>
    </message>
    <message>
        <source>%1 deleted as a side effect</source>
        <translation>%1 als Nebeneffekt gelöscht</translation>
    </message>
    <message>
        <source>%1 possibly out of order</source>
        <translation>%1 möglicherweise in falscher Reihenfolge</translation>
    </message>
    <message>
        <source>%1 would be sent, but not deleted</source>
        <translation>%1 zu senden, ohne Löschung</translation>
    </message>
    <message>
        <source>%1 ready</source>
        <translation>%1 bereit</translation>
    </message>
    <message>
        <source>%1 not checked</source>
        <translation>%1 nicht geprüft</translation>
    </message>
    <message>
        <source>%1 handled with another dead letter</source>
        <translation>%1 zusammen mit einem anderen Dead Letter bearbeitet</translation>
    </message>
    <message numerus="yes">
        <source>%Ln failed again</source>
        <translation>
            <numerusform>%Ln erneut fehlgeschlagen</numerusform>
            <numerusform>%Ln erneut fehlgeschlagen</numerusform>
        </translation>
    </message>
    <message>
        <source>throttled by the broker for %1 s</source>
        <translation>vom Broker für %1 s gedrosselt</translation>
    </message>
    <message>
        <source>%1 msg/s</source>
        <translation>%1 Nachr./s</translation>
    </message>
    <message>
        <source>about %1 s left</source>
        <translation>noch etwa %1 s</translation>
    </message>
    <message>
        <source>about %1 min left</source>
        <translation>noch etwa %1 min</translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>Nicht gestartet</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Abgelehnt</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>No longer in DLQ</source>
        <translation>Nicht mehr in der DLQ</translation>
    </message>
    <message>
        <source>Already in queue</source>
        <translation>Bereits in der Queue</translation>
    </message>
    <message>
        <source>Sent, delete not confirmed</source>
        <translation>Gesendet, Löschen nicht bestätigt</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>Übersprungen</translation>
    </message>
    <message>
        <source>Listed twice</source>
        <translation>Doppelt aufgeführt</translation>
    </message>
    <message>
        <source>Waiting to retry. %1</source>
        <translation>Neuer Versuch folgt. %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s)</source>
        <translation>
            <numerusform>%Ln Nachricht</numerusform>
            <numerusform>%Ln Nachrichten</numerusform>
        </translation>
    </message>
    <message>
        <source>Republished and deleted</source>
        <translation>Neu veröffentlicht und gelöscht</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>Gelöscht</translation>
    </message>
    <message>
        <source>Republished; may have been deleted</source>
        <translation>Neu veröffentlicht; möglicherweise gelöscht</translation>
    </message>
    <message>
        <source>May have been deleted</source>
        <translation>Möglicherweise gelöscht</translation>
    </message>
    <message>
        <source>Replayed</source>
        <translation>Replay ausgeführt</translation>
    </message>
    <message>
        <source>May have been replayed</source>
        <translation>Replay möglicherweise ausgeführt</translation>
    </message>
    <message>
        <source>The payload was not stored: it was encrypted on the broker, and decrypted payloads are never saved to the trash.</source>
        <translation>Die Payload wurde nicht gespeichert: Sie war auf dem Broker verschlüsselt, und entschlüsselte Payloads kommen nie in den Papierkorb.</translation>
    </message>
    <message>
        <source>The broker returned no payload, so none was stored.</source>
        <translation>Der Broker hat keine Payload geliefert, daher wurde keine gespeichert.</translation>
    </message>
    <message>
        <source>The payload, headers and error were permanently deleted from the trash.</source>
        <translation>Payload, Header und Fehlertext wurden endgültig aus dem Papierkorb gelöscht.</translation>
    </message>
    <message>
        <source>The message was replayed. Republishing it would create a duplicate.</source>
        <translation>Für die Nachricht wurde ein Replay ausgeführt. Neuveröffentlichen würde ein Duplikat erzeugen.</translation>
    </message>
    <message>
        <source>The message may have been replayed. Resolve the outcome first.</source>
        <translation>Für die Nachricht wurde möglicherweise ein Replay ausgeführt. Klären Sie zuerst das Ergebnis.</translation>
    </message>
    <message>
        <source>The message may still be in the DLQ. Resolve the outcome first.</source>
        <translation>Die Nachricht liegt möglicherweise noch in der DLQ. Klären Sie zuerst das Ergebnis.</translation>
    </message>
    <message>
        <source>no messages</source>
        <translation>keine Nachrichten</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>12 messages, 4.0 MiB</comment>
        <translation>%1, %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 and copies of %Ln message(s) from other actions, %2</source>
        <comment>12 messages and copies of 3 ..., 4.0 MiB</comment>
        <translation>
            <numerusform>%1 und die Kopie von %Ln Nachricht aus anderen Aktionen, %2</numerusform>
            <numerusform>%1 und Kopien von %Ln Nachrichten aus anderen Aktionen, %2</numerusform>
        </translation>
    </message>
    <message>
        <source>Retention: %1, up to %2.</source>
        <translation>Aufbewahrung: %1, höchstens %2.</translation>
    </message>
    <message>
        <source>Retention: %1.</source>
        <translation>Aufbewahrung: %1.</translation>
    </message>
    <message>
        <source>Retention: up to %1.</source>
        <translation>Aufbewahrung: höchstens %1.</translation>
    </message>
    <message>
        <source>Kept indefinitely.</source>
        <translation>Unbegrenzte Aufbewahrung.</translation>
    </message>
    <message>
        <source>Enter a program.</source>
        <translation>Geben Sie ein Programm an.</translation>
    </message>
    <message>
        <source>Enter the program&apos;s absolute path or only its name.</source>
        <translation>Geben Sie den absoluten Pfad oder nur den Namen des Programms an.</translation>
    </message>
    <message>
        <source>Batch files interpret their arguments as commands. Choose another program.</source>
        <translation>Batchdateien interpretieren ihre Argumente als Befehle. Wählen Sie ein anderes Programm.</translation>
    </message>
    <message>
        <source>An argument must not start with a name from the broker, which could be read as an option. Add a prefix, as in queue={queue}.</source>
        <translation>Ein Argument darf nicht mit einem Namen vom Broker beginnen, da er als Option gelten könnte. Stellen Sie etwas voran, z. B. queue={queue}.</translation>
    </message>
    <message>
        <source>A name from the broker could be run as a command here. Use the environment variables DLO_QUEUE, DLO_GROUP, DLO_CONNECTION and DLO_RULE in the script instead.</source>
        <translation>Ein Name vom Broker könnte hier als Befehl ausgeführt werden. Verwenden Sie im Skript stattdessen die Umgebungsvariablen DLO_QUEUE, DLO_GROUP, DLO_CONNECTION und DLO_RULE.</translation>
    </message>
    <message>
        <source>There are too many arguments, or they are too long.</source>
        <translation>Zu viele oder zu lange Argumente.</translation>
    </message>
    <message>
        <source>Use HTTPS. HTTP is allowed only for this computer.</source>
        <translation>Verwenden Sie HTTPS. HTTP ist nur für diesen Computer zulässig.</translation>
    </message>
    <message>
        <source>Enter a URL that starts with https://.</source>
        <translation>Geben Sie eine URL ein, die mit https:// beginnt.</translation>
    </message>
    <message>
        <source>The rule&apos;s settings are not allowed. Open the rule for details.</source>
        <translation>Die Einstellungen der Regel sind nicht zulässig. Öffnen Sie die Regel für Details.</translation>
    </message>
    <message>
        <source>Could not start the program: %1</source>
        <translation>Das Programm konnte nicht gestartet werden: %1</translation>
    </message>
    <message>
        <source>The program timed out after 30 seconds and was terminated.</source>
        <translation>Zeitüberschreitung: Das Programm wurde nach 30 Sekunden beendet.</translation>
    </message>
    <message>
        <source>The program crashed.</source>
        <translation>Das Programm ist abgestürzt.</translation>
    </message>
    <message>
        <source>The program exited with code %1.</source>
        <translation>Das Programm wurde mit Exit-Code %1 beendet.</translation>
    </message>
    <message>
        <source>Too many alert actions are already running.</source>
        <translation>Es laufen bereits zu viele Alarmaktionen.</translation>
    </message>
    <message>
        <source>The server responded with status %1.</source>
        <translation>Der Server hat mit Status %1 geantwortet.</translation>
    </message>
    <message>
        <source>No response: %1</source>
        <translation>Keine Antwort: %1</translation>
    </message>
    <message>
        <source>Enter a name of up to %1 characters.</source>
        <translation>Geben Sie einen Namen mit höchstens %1 Zeichen ein.</translation>
    </message>
    <message>
        <source>The name is too long.</source>
        <translation>Der Name ist zu lang.</translation>
    </message>
    <message>
        <source>The threshold is out of range.</source>
        <translation>Der Schwellenwert liegt außerhalb des gültigen Bereichs.</translation>
    </message>
    <message>
        <source>The recovery threshold must not exceed the threshold.</source>
        <translation>Der Wert für „Behoben“ darf den Schwellenwert nicht überschreiten.</translation>
    </message>
    <message>
        <source>The duration is too long.</source>
        <translation>Die Dauer ist zu lang.</translation>
    </message>
    <message>
        <source>Quiet hours must start and end at different times.</source>
        <translation>Beginn und Ende der Ruhezeit müssen sich unterscheiden.</translation>
    </message>
    <message>
        <source>any queue</source>
        <translation>einer beliebigen Queue</translation>
    </message>
    <message>
        <source>consumer group “%1” of any queue</source>
        <translation>Consumer-Gruppe „%1“ einer beliebigen Queue</translation>
    </message>
    <message>
        <source>“%1”</source>
        <comment>name of a queue</comment>
        <translation>„%1“</translation>
    </message>
    <message>
        <source>consumer group “%1” of “%2”</source>
        <comment>group, queue</comment>
        <translation>Consumer-Gruppe „%1“ von „%2“</translation>
    </message>
    <message>
        <source>%1 / %2</source>
        <comment>queue / group</comment>
        <translation>%1 / %2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln hour(s)</source>
        <translation>
            <numerusform>%Ln Stunde</numerusform>
            <numerusform>%Ln Stunden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln minute(s)</source>
        <translation>
            <numerusform>%Ln Minute</numerusform>
            <numerusform>%Ln Minuten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln second(s)</source>
        <translation>
            <numerusform>%Ln Sekunde</numerusform>
            <numerusform>%Ln Sekunden</numerusform>
        </translation>
    </message>
    <message>
        <source>DLQ depth %1 exceeds %2</source>
        <translation>DLQ-Tiefe %1 überschreitet %2</translation>
    </message>
    <message>
        <source>Arrival rate %1/min exceeds %2/min</source>
        <translation>Zugangsrate %1/min überschreitet %2/min</translation>
    </message>
    <message>
        <source>Oldest message is %1 old (threshold: %2)</source>
        <comment>durations</comment>
        <translation>Älteste Nachricht ist %1 alt (Schwellenwert: %2)</translation>
    </message>
    <message>
        <source>%1 new failure causes, including: %2</source>
        <translation>%1 neue Fehlerursachen, darunter: %2</translation>
    </message>
    <message>
        <source>New failure cause: %1</source>
        <translation>Neue Fehlerursache: %1</translation>
    </message>
    <message>
        <source>%1 redriven messages failed again</source>
        <translation>%1 Nachrichten nach Redrive erneut fehlgeschlagen</translation>
    </message>
    <message>
        <source>Redriven message failed again: %1</source>
        <comment>id of a letter</comment>
        <translation>Nachricht nach Redrive erneut fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>you</source>
        <translation>Ihnen</translation>
    </message>
    <message>
        <source>Recovered, acknowledged by %1</source>
        <translation>Behoben, bestätigt von %1</translation>
    </message>
    <message>
        <source>Acknowledged by %1</source>
        <translation>Bestätigt von %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>state, note</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Recovered %1</source>
        <comment>when</comment>
        <translation>Behoben %1</translation>
    </message>
    <message>
        <source>Firing</source>
        <comment>an alert lasts</comment>
        <translation>Aktiv</translation>
    </message>
    <message>
        <source>Alert when the DLQ depth of %1 exceeds %2 for %3.</source>
        <translation>Alarm, wenn die DLQ-Tiefe in %1 für %3 über %2 liegt.</translation>
    </message>
    <message>
        <source>Alert when the DLQ depth of %1 exceeds %2.</source>
        <translation>Alarm, wenn die DLQ-Tiefe in %1 über %2 liegt.</translation>
    </message>
    <message>
        <source>Alert when the DLQ arrival rate of %1 exceeds %2 per minute for %3.</source>
        <translation>Alarm, wenn die DLQ-Zugangsrate in %1 für %3 über %2 pro Minute liegt.</translation>
    </message>
    <message>
        <source>Alert when the DLQ arrival rate of %1 exceeds %2 per minute.</source>
        <translation>Alarm, wenn die DLQ-Zugangsrate in %1 über %2 pro Minute liegt.</translation>
    </message>
    <message>
        <source>Alert when a dead letter in %1 is older than %2.</source>
        <translation>Alarm, wenn ein Dead Letter in %1 älter als %2 ist.</translation>
    </message>
    <message>
        <source>Alert when a new failure cause appears in %1.</source>
        <translation>Alarm, wenn in %1 eine neue Fehlerursache auftritt.</translation>
    </message>
    <message>
        <source>Alert when a message redriven from here fails again in %1.</source>
        <translation>Alarm, wenn eine Nachricht in %1 nach einem Redrive von hier erneut fehlschlägt.</translation>
    </message>
    <message>
        <source>Depth over %1</source>
        <translation>Anzahl über %1</translation>
    </message>
    <message>
        <source>More than %1 a minute</source>
        <translation>Mehr als %1 pro Minute</translation>
    </message>
    <message>
        <source>Older than %1</source>
        <translation>Älter als %1</translation>
    </message>
    <message>
        <source>New failure cause</source>
        <translation>Neue Fehlerursache</translation>
    </message>
    <message>
        <source>Failed again</source>
        <translation>Erneut fehlgeschlagen</translation>
    </message>
    <message numerus="yes">
        <source>Exported %Ln message(s) without the decrypted payload(s).</source>
        <translation>
            <numerusform>%Ln Nachricht ohne die entschlüsselte Payload exportiert.</numerusform>
            <numerusform>%Ln Nachrichten ohne die entschlüsselten Payloads exportiert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Truncated %Ln value(s) too long for a spreadsheet cell.</source>
        <translation>
            <numerusform>%Ln Wert gekürzt, da zu lang für eine Tabellenzelle.</numerusform>
            <numerusform>%Ln Werte gekürzt, da zu lang für eine Tabellenzelle.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2 of payload data</source>
        <comment>12 messages, 4.0 KiB of payload data</comment>
        <translation>%1, %2 Payload-Daten</translation>
    </message>
    <message>
        <source>All message data, with payloads byte for byte. One JSON object per line. The file can be imported again.</source>
        <translation>Alle Nachrichtendaten mit bytegenauen Payloads. Ein JSON-Objekt pro Zeile. Die Datei lässt sich wieder importieren.</translation>
    </message>
    <message>
        <source>ID, queue, partition, consumer group, time, error, retries and size, without payloads. Cannot be imported. Text that starts with = + - or @ is prefixed with an apostrophe (&apos;) so that spreadsheets do not run it as a formula.</source>
        <translation>ID, Queue, Partition, Consumer-Gruppe, Zeit, Fehler, Wiederholungen und Größe, ohne Payloads. Nicht importierbar. Text, der mit = + - oder @ beginnt, erhält einen Apostroph (&apos;) vorangestellt, damit Tabellenkalkulationen ihn nicht als Formel ausführen.</translation>
    </message>
    <message>
        <source>Columns that you added to the list are included.</source>
        <translation>Spalten, die Sie der Liste hinzugefügt haben, sind enthalten.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln payload(s) could not be decrypted and will be exported encrypted.</source>
        <translation>
            <numerusform>%Ln Payload konnte nicht entschlüsselt werden und wird verschlüsselt exportiert.</numerusform>
            <numerusform>%Ln Payloads konnten nicht entschlüsselt werden und werden verschlüsselt exportiert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) will be exported without a payload because the broker listed none.</source>
        <translation>
            <numerusform>%Ln Nachricht wird ohne Payload exportiert, da die Liste des Brokers keine enthielt.</numerusform>
            <numerusform>%Ln Nachrichten werden ohne Payload exportiert, da die Liste des Brokers keine enthielt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) with a decrypted payload. Decrypted payloads are omitted by default; if you include them, anyone with the file can read them.</source>
        <translation>
            <numerusform>%Ln Nachricht mit entschlüsselter Payload. Entschlüsselte Payloads werden standardmäßig ausgelassen; wenn Sie sie einschließen, sind sie für jeden mit Zugriff auf die Datei lesbar.</numerusform>
            <numerusform>%Ln Nachrichten mit entschlüsselter Payload. Entschlüsselte Payloads werden standardmäßig ausgelassen; wenn Sie sie einschließen, sind sie für jeden mit Zugriff auf die Datei lesbar.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Payload columns stay empty for %Ln message(s) with a decrypted payload.</source>
        <translation>
            <numerusform>Payload-Spalten bleiben bei %Ln Nachricht mit entschlüsselter Payload leer.</numerusform>
            <numerusform>Payload-Spalten bleiben bei %Ln Nachrichten mit entschlüsselter Payload leer.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>Unverändert</translation>
    </message>
    <message>
        <source>Whole payload replaced</source>
        <translation>Gesamte Payload ersetzt</translation>
    </message>
    <message>
        <source>JSON Patch</source>
        <translation>JSON Patch</translation>
    </message>
    <message>
        <source>JSON Merge Patch</source>
        <translation>JSON Merge Patch</translation>
    </message>
    <message>
        <source>Find and replace</source>
        <translation>Suchen und ersetzen</translation>
    </message>
    <message>
        <source>This run&apos;s plan was not stored because it was too large or contained decrypted values. Open the plan file or apply the fix again. Messages already sent are not sent again.</source>
        <translation>Der Plan dieses Laufs wurde nicht gespeichert, weil er zu groß war oder entschlüsselte Werte enthielt. Öffnen Sie die Plandatei oder wenden Sie die Korrektur erneut an. Bereits gesendete Nachrichten werden nicht erneut gesendet.</translation>
    </message>
    <message>
        <source>This run&apos;s plan was not stored because it was too large or contained decrypted values. %1</source>
        <translation>Der Plan dieses Laufs wurde nicht gespeichert, weil er zu groß war oder entschlüsselte Werte enthielt. %1</translation>
    </message>
    <message>
        <source>Open the plan file or apply the fix again. Messages already sent are not sent again.</source>
        <translation>Öffnen Sie die Plandatei oder wenden Sie die Korrektur erneut an. Bereits gesendete Nachrichten werden nicht erneut gesendet.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln replayed</source>
        <translation>
            <numerusform>%Ln per Replay gesendet</numerusform>
            <numerusform>%Ln per Replay gesendet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln deleted</source>
        <translation>
            <numerusform>%Ln gelöscht</numerusform>
            <numerusform>%Ln gelöscht</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln republished</source>
        <translation>
            <numerusform>%Ln neu veröffentlicht</numerusform>
            <numerusform>%Ln neu veröffentlicht</numerusform>
        </translation>
    </message>
    <message>
        <source>checked just now</source>
        <translation>soeben geprüft</translation>
    </message>
    <message>
        <source>checked %1 s ago</source>
        <translation>vor %1 s geprüft</translation>
    </message>
    <message>
        <source>checked %1 min ago</source>
        <translation>vor %1 min geprüft</translation>
    </message>
    <message>
        <source>checked %1 h ago</source>
        <translation>vor %1 h geprüft</translation>
    </message>
    <message numerus="yes">
        <source>checked %Ln day(s) ago</source>
        <translation>
            <numerusform>vor %Ln Tag geprüft</numerusform>
            <numerusform>vor %Ln Tagen geprüft</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resolved later</source>
        <translation>
            <numerusform>%Ln später geklärt</numerusform>
            <numerusform>%Ln später geklärt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln unresolved</source>
        <translation>
            <numerusform>%Ln ungeklärt</numerusform>
            <numerusform>%Ln ungeklärt</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>the state of a run, and its counts</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Resolve before you send again.</source>
        <translation>Vor erneutem Senden klären.</translation>
    </message>
    <message>
        <source>These are the last recorded counts. Resume or abandon the run under “Runs”.</source>
        <translation>Dies sind die zuletzt erfassten Zahlen. Unter „Läufe“ können Sie den Lauf fortsetzen oder verwerfen.</translation>
    </message>
    <message>
        <source>The fix may contain decrypted values, so the plan can be saved only with “Include decrypted payloads”. Both are then visible to anyone who can read the file.</source>
        <translation>Die Korrektur kann entschlüsselte Werte enthalten. Der Plan lässt sich daher nur mit den entschlüsselten Payloads speichern. Beides ist dann für alle sichtbar, die die Datei lesen können.</translation>
    </message>
    <message>
        <source>Failed between %1 and %2 %3.</source>
        <comment>two times and their zone</comment>
        <translation>Fehlgeschlagen zwischen %1 und %2 %3.</translation>
    </message>
    <message>
        <source>New arrivals are not included.</source>
        <translation>Neu eintreffende Nachrichten sind nicht enthalten.</translation>
    </message>
    <message>
        <source>concurrency %1</source>
        <translation>Parallelität %1</translation>
    </message>
    <message>
        <source>at most %1 msg/s</source>
        <translation>höchstens %1 Nachr./s</translation>
    </message>
    <message>
        <source>pause above %1% errors</source>
        <translation>Pause ab %1 % Fehlern</translation>
    </message>
    <message>
        <source>no error rate limit</source>
        <translation>keine Grenze für die Fehlerquote</translation>
    </message>
    <message>
        <source>in order</source>
        <translation>in Reihenfolge</translation>
    </message>
    <message>
        <source>in any order</source>
        <translation>in beliebiger Reihenfolge</translation>
    </message>
    <message>
        <source>a failure stops its partition</source>
        <translation>ein Fehler stoppt seine Partition</translation>
    </message>
    <message>
        <source>a failure does not stop its partition</source>
        <translation>ein Fehler stoppt seine Partition nicht</translation>
    </message>
    <message>
        <source>canary of %1</source>
        <translation>Canary: %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln attempt(s)</source>
        <translation>
            <numerusform>%Ln Versuch</numerusform>
            <numerusform>%Ln Versuche</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln also deleted</source>
        <translation>
            <numerusform>%Ln mitgelöscht</numerusform>
            <numerusform>%Ln mitgelöscht</numerusform>
        </translation>
    </message>
    <message>
        <source>The payload or a header contains the masked text %1. Replace it with the real value.</source>
        <translation>Die Payload oder ein Header enthält den maskierten Text %1. Ersetzen Sie ihn durch den echten Wert.</translation>
    </message>
    <message>
        <source>The payload is not available.</source>
        <translation>Die Payload ist nicht verfügbar.</translation>
    </message>
    <message>
        <source>The whole payload is hidden because it is encrypted.</source>
        <translation>Die gesamte Payload ist ausgeblendet, weil sie verschlüsselt ist.</translation>
    </message>
    <message>
        <source>The whole payload is hidden because it is not a JSON object or array.</source>
        <translation>Die gesamte Payload ist ausgeblendet, weil sie kein JSON-Objekt oder -Array ist.</translation>
    </message>
    <message>
        <source>The whole payload is hidden because a masking rule could not be evaluated on it.</source>
        <translation>Die gesamte Payload ist ausgeblendet, weil eine Maskierungsregel nicht ausgewertet werden konnte.</translation>
    </message>
    <message>
        <source>This would expose masked data. Reveal it first.</source>
        <translation>Das würde maskierte Daten offenlegen. Decken Sie sie zuerst auf.</translation>
    </message>
    <message>
        <source>The broker took back the reserved message. It is still in the DLQ.</source>
        <translation>Der Broker hat die reservierte Nachricht zurückgenommen. Sie ist noch in der DLQ.</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 oder %2</translation>
    </message>
    <message>
        <source>This broker cannot tell the dead letter from an identical one, so the DLQ does not show what happened. Nothing more was sent or deleted.</source>
        <translation>Dieser Broker kann den Dead Letter nicht von einem identischen unterscheiden, daher zeigt die DLQ nicht, was geschehen ist. Es wurde nichts weiter gesendet oder gelöscht.</translation>
    </message>
    <message>
        <source>The message was sent to %1. %2</source>
        <translation>Die Nachricht wurde an %1 gesendet. %2</translation>
    </message>
    <message>
        <source>Nothing was purged</source>
        <translation>Nicht geleert</translation>
    </message>
    <message>
        <source>Redrive not started</source>
        <translation>Redrive nicht gestartet</translation>
    </message>
    <message>
        <source>%1: this connection is read-only.</source>
        <translation>%1: Diese Verbindung ist schreibgeschützt.</translation>
    </message>
    <message>
        <source>%1: not connected to the broker.</source>
        <translation>%1: keine Verbindung zum Broker.</translation>
    </message>
    <message>
        <source>%1: the broker or the credentials do not allow it.</source>
        <translation>%1: Der Broker oder die Zugangsdaten erlauben es nicht.</translation>
    </message>
    <message>
        <source>%1: an action on a message in this queue is in progress, here or in another window or process.</source>
        <translation>%1: Für eine Nachricht dieser Queue läuft eine Aktion, hier oder in einem anderen Fenster oder Prozess.</translation>
    </message>
    <message>
        <source>%1: an earlier action on this queue has an unknown outcome.</source>
        <translation>%1: Das Ergebnis einer früheren Aktion für diese Queue ist unbekannt.</translation>
    </message>
    <message>
        <source>%1: the journal is unavailable.</source>
        <translation>%1: Das Journal ist nicht verfügbar.</translation>
    </message>
    <message>
        <source>Nothing was sent: could not read the remaining messages from the DLQ. %1</source>
        <translation>Es wurde nichts gesendet: Die restlichen Nachrichten konnten nicht aus der DLQ gelesen werden. %1</translation>
    </message>
    <message>
        <source>Check the connection, then resume the run in “Runs”.</source>
        <translation>Prüfen Sie die Verbindung und setzen Sie den Lauf dann unter „Läufe“ fort.</translation>
    </message>
    <message>
        <source>Paused: the broker took back the messages that this run had reserved.</source>
        <translation>Pausiert: Der Broker hat die von diesem Lauf reservierten Nachrichten zurückgenommen.</translation>
    </message>
    <message>
        <source>They are still in the DLQ. %1</source>
        <translation>Sie liegen weiterhin in der DLQ. %1</translation>
    </message>
    <message>
        <source>The webhook could not be saved in the keychain.</source>
        <translation>Der Webhook konnte nicht im Schlüsselbund gespeichert werden.</translation>
    </message>
    <message>
        <source>Unlock the keychain, or install one such as GNOME Keyring or KWallet, then save again.</source>
        <translation>Entsperren Sie den Schlüsselbund oder installieren Sie einen, etwa GNOME Keyring oder KWallet, und speichern Sie erneut.</translation>
    </message>
    <message>
        <source>The webhook URL of rule “%1” could not be moved to the keychain.</source>
        <translation>Die Webhook-URL der Regel „%1“ konnte nicht in den Schlüsselbund verschoben werden.</translation>
    </message>
    <message>
        <source>The rule still works. Its URL stays in alerts.json until the keychain is available.</source>
        <translation>Die Regel funktioniert weiterhin. Ihre URL bleibt in alerts.json, bis der Schlüsselbund verfügbar ist.</translation>
    </message>
    <message>
        <source>The webhook of rule “%1” could not be read from the keychain.</source>
        <translation>Der Webhook der Regel „%1“ konnte nicht aus dem Schlüsselbund gelesen werden.</translation>
    </message>
    <message>
        <source>Unlock the keychain, or enter the URL again in the rule.</source>
        <translation>Entsperren Sie den Schlüsselbund, oder geben Sie die URL in der Regel neu ein.</translation>
    </message>
    <message>
        <source>The queue has reached its limit of in-flight messages, so no more can be received. Nothing was deleted.</source>
        <translation>Die Queue hat ihr Limit für In-Flight-Nachrichten erreicht, daher können keine weiteren empfangen werden. Es wurde nichts gelöscht.</translation>
    </message>
    <message>
        <source>Redrive or delete the messages that are listed, or use a server-side redrive.</source>
        <translation>Führen Sie für die aufgelisteten Nachrichten einen Redrive aus, löschen Sie sie oder verwenden Sie einen serverseitigen Redrive.</translation>
    </message>
    <message>
        <source>The response to a receive request was lost. The message may be hidden until its visibility timeout expires. Nothing was deleted.</source>
        <translation>Die Antwort auf eine Empfangsanfrage ging verloren. Die Nachricht bleibt möglicherweise verborgen, bis ihr Visibility Timeout abläuft. Es wurde nichts gelöscht.</translation>
    </message>
    <message>
        <source>The proxy requires a login, or rejected the username or password.</source>
        <translation>Der Proxy verlangt eine Anmeldung oder hat den Benutzernamen oder das Passwort abgelehnt.</translation>
    </message>
    <message>
        <source>Edit the connection and enter the proxy&apos;s username and password under “Network”.</source>
        <translation>Bearbeiten Sie die Verbindung und geben Sie unter „Netzwerk“ den Benutzernamen und das Passwort für den Proxy ein.</translation>
    </message>
    <message>
        <source>The proxy did not open a connection to the server.</source>
        <translation>Der Proxy hat keine Verbindung zum Server hergestellt.</translation>
    </message>
    <message>
        <source>Check the server&apos;s address, and that the proxy allows its host and port.</source>
        <translation>Prüfen Sie die Adresse des Servers und ob der Proxy dessen Host und Port zulässt.</translation>
    </message>
    <message>
        <source>Check the connection&apos;s proxy settings and the network, then refresh.</source>
        <translation>Prüfen Sie die Proxy-Einstellungen der Verbindung und das Netzwerk, und aktualisieren Sie dann.</translation>
    </message>
    <message>
        <source>Connecting through the proxy timed out.</source>
        <translation>Zeitüberschreitung beim Verbinden über den Proxy.</translation>
    </message>
    <message>
        <source>The proxy could not be reached, or closed the connection.</source>
        <translation>Der Proxy ist nicht erreichbar oder hat die Verbindung geschlossen.</translation>
    </message>
    <message>
        <source>The proxy setting is invalid.</source>
        <translation>Die Proxy-Einstellung ist ungültig.</translation>
    </message>
    <message>
        <source>Edit the connection and correct it under “Network”.</source>
        <translation>Bearbeiten Sie die Verbindung und korrigieren Sie die Einstellung unter „Netzwerk“.</translation>
    </message>
    <message>
        <source>The dead letter was not found in the DLQ. It may have been redriven or deleted. It is unknown whether this action&apos;s message arrived, and it was not sent again.</source>
        <translation>Der Dead Letter wurde in der DLQ nicht gefunden. Er wurde möglicherweise erneut gesendet oder gelöscht. Ob die Nachricht dieser Aktion angekommen ist, ist unbekannt; sie wurde nicht noch einmal gesendet.</translation>
    </message>
    <message>
        <source>The message was sent to %1, but the dead letter was then not found in the DLQ. If someone else redrove it, there may be a duplicate.</source>
        <translation>Die Nachricht wurde an %1 gesendet, aber der Dead Letter wurde danach in der DLQ nicht gefunden. Falls jemand anderes ihn erneut gesendet hat, gibt es möglicherweise ein Duplikat.</translation>
    </message>
    <message>
        <source>The message was not found in the DLQ. It may have been redriven or deleted. Nothing was done.</source>
        <translation>Die Nachricht wurde in der DLQ nicht gefunden. Sie wurde möglicherweise erneut gesendet oder gelöscht. Es wurde nichts ausgeführt.</translation>
    </message>
    <message>
        <source>About %1 requests per day · polled every %2 s</source>
        <translation>Etwa %1 Anfragen pro Tag · Abfrage alle %2 s</translation>
    </message>
    <message>
        <source>About %1 requests per day · selected queues and those named by alert rules are polled every %2 s, the others at least every %3 s</source>
        <translation>Etwa %1 Anfragen pro Tag · ausgewählte und in Alarmregeln genannte Queues werden alle %2 s abgefragt, die übrigen mindestens alle %3 s</translation>
    </message>
    <message>
        <source>Unless you specify a queue, such messages go to their DLQ&apos;s default destination.</source>
        <translation>Wenn Sie keine Queue angeben, gehen solche Nachrichten an das Standardziel ihrer DLQ.</translation>
    </message>
    <message>
        <source>The URL must not contain a user name, password or #. Use the Authorization field for a login.</source>
        <translation>Die URL darf weder Benutzername noch Passwort noch # enthalten. Verwenden Sie für eine Anmeldung das Feld „Authorization“.</translation>
    </message>
    <message>
        <source>Enter the 32-character integration key of an Events API v2 integration.</source>
        <translation>Geben Sie den 32-stelligen Integration-Key einer Events-API-v2-Integration ein.</translation>
    </message>
    <message>
        <source>The Authorization header can contain only printable ASCII characters.</source>
        <translation>Der Authorization-Header darf nur druckbare ASCII-Zeichen enthalten.</translation>
    </message>
    <message>
        <source>Its URL could not be read from the keychain. Alerts are sent once the keychain is unlocked.</source>
        <translation>Seine URL konnte nicht aus dem Schlüsselbund gelesen werden. Alarme werden gesendet, sobald er entsperrt ist.</translation>
    </message>
    <message>
        <source>This rule cannot fire: there is no queue “%1”. Check the name.</source>
        <translation>Diese Regel kann nicht auslösen: Es gibt keine Queue „%1“. Prüfen Sie den Namen.</translation>
    </message>
    <message>
        <source>This rule cannot fire: “%1” is not a DLQ. Name its DLQ, or select the queue and choose Redrive → Mark as DLQ.</source>
        <translation>Diese Regel kann nicht auslösen: „%1“ ist keine DLQ. Geben Sie ihre DLQ an, oder wählen Sie die Queue aus und dann Redrive → Als DLQ markieren.</translation>
    </message>
    <message>
        <source>%1 is not being monitored</source>
        <comment>connection</comment>
        <translation>%1 wird nicht überwacht</translation>
    </message>
    <message>
        <source>The value, or one nested in it, is invalid or too large for its type.</source>
        <translation>Der Wert oder ein darin verschachtelter Wert ist für seinen Typ ungültig oder zu groß.</translation>
    </message>
    <message>
        <source>Requires the broker&apos;s management API, which is unavailable.</source>
        <translation>Erfordert die Management-API des Brokers, die nicht verfügbar ist.</translation>
    </message>
    <message>
        <source>Requires the broker&apos;s messaging port, which is unavailable.</source>
        <translation>Erfordert den Nachrichten-Port des Brokers, der nicht verfügbar ist.</translation>
    </message>
    <message>
        <source>If the message is missing, republish it from the trash.</source>
        <translation>Falls die Nachricht fehlt, veröffentlichen Sie sie aus dem Papierkorb neu.</translation>
    </message>
    <message>
        <source>Resolve this action. If the message is missing, republish it from the trash.</source>
        <translation>Klären Sie diese Aktion. Falls die Nachricht fehlt, veröffentlichen Sie sie aus dem Papierkorb neu.</translation>
    </message>
    <message>
        <source>Check the destination. If the message is missing, mark it as not sent and republish it from the trash.</source>
        <translation>Prüfen Sie das Ziel. Falls die Nachricht fehlt, markieren Sie sie als nicht gesendet und veröffentlichen Sie sie aus dem Papierkorb neu.</translation>
    </message>
    <message>
        <source>The message was on its last delivery, and it is unknown whether it was renewed in the DLQ. It is saved in the trash.</source>
        <translation>Dies war die letzte Zustellung der Nachricht, und es ist unbekannt, ob sie in der DLQ erneuert wurde. Sie liegt im Papierkorb.</translation>
    </message>
    <message>
        <source>The message was on its last delivery and was not renewed, so the broker has probably dropped it from the DLQ. It is saved in the trash.</source>
        <translation>Dies war die letzte Zustellung der Nachricht. Sie wurde nicht erneuert, daher hat der Broker sie wahrscheinlich aus der DLQ entfernt. Sie liegt im Papierkorb.</translation>
    </message>
    <message>
        <source>The message was on its last delivery and was renewed, but the original may still be in the DLQ. It is also saved in the trash.</source>
        <translation>Dies war die letzte Zustellung der Nachricht. Sie wurde erneuert, aber das Original ist möglicherweise noch in der DLQ. Sie liegt auch im Papierkorb.</translation>
    </message>
    <message>
        <source>Check the DLQ for a duplicate.</source>
        <translation>Prüfen Sie die DLQ auf ein Duplikat.</translation>
    </message>
    <message>
        <source>Rescue on last delivery</source>
        <translation>Rettung bei letzter Zustellung</translation>
    </message>
    <message>
        <source>Looks for evidence that the message arrived. Nothing is sent.</source>
        <translation>Sucht einen Nachweis, dass die Nachricht angekommen ist. Es wird nichts gesendet.</translation>
    </message>
    <message>
        <source>If there is evidence, the action is completed as planned.</source>
        <translation>Gibt es einen Nachweis, wird die Aktion wie geplant abgeschlossen.</translation>
    </message>
    <message>
        <source>Closes the action. The message stays in the trash, where you can republish it.</source>
        <translation>Schließt die Aktion ab. Die Nachricht bleibt im Papierkorb, wo Sie sie neu veröffentlichen können.</translation>
    </message>
    <message>
        <source>Paused: the destination is full. The remaining messages are still in the DLQ.</source>
        <translation>Pausiert: Das Ziel ist voll. Die übrigen Nachrichten sind noch in der DLQ.</translation>
    </message>
    <message>
        <source>Wait for its consumers to catch up, or raise its length limit. %1</source>
        <translation>Warten Sie, bis seine Consumer aufgeholt haben, oder erhöhen Sie sein Längenlimit. %1</translation>
    </message>
    <message>
        <source>Use --read-anyway to read it once. If it is a DLQ, run `dead-letter-office mark QUEUE` for a saved connection, or add `--option deadLetterQueues=QUEUE` to --url or --kind.</source>
        <translation>Mit --read-anyway lesen Sie sie einmalig. Wenn es eine DLQ ist, führen Sie für eine gespeicherte Verbindung `dead-letter-office mark QUEUE` aus, oder ergänzen Sie --url bzw. --kind um `--option deadLetterQueues=QUEUE`.</translation>
    </message>
    <message>
        <source>No confirmation was recorded, so it is unknown whether the message arrived. It was not sent again, because the broker might not detect a duplicate.</source>
        <translation>Es wurde keine Bestätigung aufgezeichnet, daher ist unbekannt, ob die Nachricht angekommen ist. Sie wurde nicht erneut gesendet, weil der Broker ein Duplikat möglicherweise nicht erkennt.</translation>
    </message>
    <message>
        <source>Schema %1 is not in the Schema Registry.</source>
        <translation>Schema %1 ist nicht in der Schema Registry.</translation>
    </message>
    <message>
        <source>The Schema Registry denied access to schema %1. Check the registry credentials.</source>
        <translation>Die Schema Registry hat den Zugriff auf Schema %1 verweigert. Prüfen Sie die Zugangsdaten der Registry.</translation>
    </message>
    <message>
        <source>The payload does not fit the schema. Expected: %1</source>
        <translation>Die Payload passt nicht zum Schema. Erwartet: %1</translation>
    </message>
    <message>
        <source>%1 does not fit the schema. Expected: %2</source>
        <comment>a JSON Pointer</comment>
        <translation>%1 passt nicht zum Schema. Erwartet: %2</translation>
    </message>
    <message>
        <source>The schema requires %1.</source>
        <comment>a JSON Pointer</comment>
        <translation>Das Schema verlangt %1.</translation>
    </message>
    <message>
        <source>The schema has no field %1.</source>
        <comment>a JSON Pointer</comment>
        <translation>Das Schema hat kein Feld %1.</translation>
    </message>
    <message>
        <source>%1 is set twice, or together with another field of its oneof.</source>
        <comment>a JSON Pointer</comment>
        <translation>%1 ist doppelt oder zusammen mit einem anderen Feld seines oneof gesetzt.</translation>
    </message>
    <message>
        <source>The payload cannot be decoded with schema %1.</source>
        <translation>Die Payload lässt sich mit Schema %1 nicht dekodieren.</translation>
    </message>
    <message>
        <source>This message is already handled. Reopen it to redrive or discard it again.</source>
        <translation>Diese Nachricht ist bereits bearbeitet. Öffnen Sie sie wieder, um sie erneut zu senden oder zu verwerfen.</translation>
    </message>
    <message>
        <source>You can send it again, after any earlier messages of its run.</source>
        <translation>Sie können sie erneut senden, nach etwaigen früheren Nachrichten ihres Laufs.</translation>
    </message>
    <message>
        <source>An open transaction hides the end of the destination, where the copy may be.</source>
        <translation>Eine offene Transaktion verdeckt das Ende des Ziels, wo die Kopie liegen könnte.</translation>
    </message>
    <message>
        <source>Resolve the outcome again when the transaction has ended.</source>
        <translation>Klären Sie das Ergebnis erneut, sobald die Transaktion beendet ist.</translation>
    </message>
    <message>
        <source>The destination could not be scanned for the copy.%1</source>
        <translation>Das Ziel konnte nicht nach der Kopie durchsucht werden.%1</translation>
    </message>
    <message>
        <source>The message was sent to %1, but the dead letter may not be marked as redriven yet.%2</source>
        <translation>Die Nachricht wurde an %1 gesendet, aber der Dead Letter ist möglicherweise noch nicht als zurückgeführt markiert.%2</translation>
    </message>
    <message>
        <source>Resolve it under “Unfinished actions”. Do not send it again.</source>
        <translation>Klären Sie dies unter „Offene Aktionen“. Senden Sie die Nachricht nicht erneut.</translation>
    </message>
    <message>
        <source>The message is already handled, or retention removed it. Nothing was done.</source>
        <translation>Die Nachricht ist bereits bearbeitet oder ihre Aufbewahrungsfrist ist abgelaufen. Es wurde nichts ausgeführt.</translation>
    </message>
    <message>
        <source>It is unknown whether the dead letter was marked as discarded.</source>
        <translation>Es ist unbekannt, ob der Dead Letter als verworfen markiert wurde.</translation>
    </message>
    <message>
        <source>The message is no longer open.</source>
        <translation>Die Nachricht ist nicht mehr offen.</translation>
    </message>
    <message>
        <source>The dead letter was marked as redriven.</source>
        <translation>Der Dead Letter wurde als zurückgeführt markiert.</translation>
    </message>
    <message>
        <source>Republish and mark</source>
        <translation>Neu veröffentlichen und markieren</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Marks the dead letter as handled if it is still open. Nothing is sent.</source>
        <translation>Markiert den Dead Letter als bearbeitet, falls er noch offen ist. Es wird nichts gesendet.</translation>
    </message>
    <message>
        <source>Scans %1 for the redrive ID, which can take a minute.</source>
        <translation>Durchsucht %1 nach der Redrive-ID. Das kann eine Minute dauern.</translation>
    </message>
    <message>
        <source>The message is sent again only if it is proven absent and no earlier message of its run is waiting.</source>
        <translation>Die Nachricht wird nur erneut gesendet, wenn sie nachweislich fehlt und keine frühere Nachricht ihres Laufs wartet.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) discarded.</source>
        <translation>
            <numerusform>%Ln Nachricht verworfen.</numerusform>
            <numerusform>%Ln Nachrichten verworfen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Discard %Ln message(s)</source>
        <translation>
            <numerusform>%Ln Nachricht verwerfen</numerusform>
            <numerusform>%Ln Nachrichten verwerfen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>&amp;Discard %Ln message(s)</source>
        <translation>
            <numerusform>%Ln Nachricht ver&amp;werfen</numerusform>
            <numerusform>%Ln Nachrichten ver&amp;werfen</numerusform>
        </translation>
    </message>
    <message>
        <source>Discarding…</source>
        <translation>Wird verworfen…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln discarded</source>
        <translation>
            <numerusform>%Ln verworfen</numerusform>
            <numerusform>%Ln verworfen</numerusform>
        </translation>
    </message>
    <message>
        <source>Republished and marked</source>
        <translation>Neu veröffentlicht und markiert</translation>
    </message>
    <message>
        <source>Discarded</source>
        <translation>Verworfen</translation>
    </message>
    <message>
        <source>Republished; may have been marked</source>
        <translation>Neu veröffentlicht; möglicherweise markiert</translation>
    </message>
    <message>
        <source>May have been discarded</source>
        <translation>Möglicherweise verworfen</translation>
    </message>
    <message>
        <source>No copy from this attempt is in the destination, but that does not prove that none arrived. It was not sent again.</source>
        <translation>Im Ziel liegt keine Kopie aus diesem Versuch. Das beweist aber nicht, dass keine angekommen ist. Sie wurde nicht erneut gesendet.</translation>
    </message>
    <message>
        <source>%1 no longer open</source>
        <translation>%1 nicht mehr offen</translation>
    </message>
    <message>
        <source>%1 sent, mark not confirmed</source>
        <translation>%1 gesendet, Markierung nicht bestätigt</translation>
    </message>
    <message>
        <source>No longer open</source>
        <translation>Nicht mehr offen</translation>
    </message>
    <message>
        <source>Sent, mark not confirmed</source>
        <translation>Gesendet, Markierung nicht bestätigt</translation>
    </message>
    <message>
        <source>Update the program, or remove the file %1.</source>
        <translation>Aktualisieren Sie das Programm, oder entfernen Sie die Datei %1.</translation>
    </message>
    <message>
        <source>The alert rules are damaged and cannot be loaded or saved. %1</source>
        <translation>Die Alarmregeln sind beschädigt und können weder geladen noch gespeichert werden. %1</translation>
    </message>
    <message>
        <source>Repair or remove the file, then restart Dead Letter Office.</source>
        <translation>Reparieren oder entfernen Sie die Datei, und starten Sie Dead Letter Office neu.</translation>
    </message>
    <message>
        <source>The input is longer than the limit of %L1 characters.</source>
        <translation>Die Eingabe überschreitet das Limit von %L1 Zeichen.</translation>
    </message>
    <message>
        <source>The input is nested deeper than the limit of %L1 levels.</source>
        <translation>Die Eingabe ist tiefer verschachtelt als das Limit von %L1 Ebenen.</translation>
    </message>
    <message>
        <source>The patch has more than the limit of %L1 operations.</source>
        <translation>Der Patch überschreitet das Limit von %L1 Operationen.</translation>
    </message>
    <message>
        <source>The payload is not JSON. It names schema %1 of a Schema Registry, but the connection has no registry. Where the broker supports one, set its URL in the connection (option registryUrl).</source>
        <translation>Die Payload ist kein JSON. Sie nennt Schema %1 einer Schema Registry, aber die Verbindung hat keine Registry. Falls der Broker eine unterstützt, tragen Sie ihre URL in der Verbindung ein (Option registryUrl).</translation>
    </message>
    <message>
        <source>The payload is too large for this change (limit: %1).</source>
        <translation>Die Payload ist für diese Änderung zu groß (Limit: %1).</translation>
    </message>
    <message>
        <source>The payload is nested too deeply (limit: %L1 levels).</source>
        <translation>Die Payload ist zu tief verschachtelt (Limit: %L1 Ebenen).</translation>
    </message>
    <message>
        <source>The result is too large (limit: %1).</source>
        <translation>Das Ergebnis ist zu groß (Limit: %1).</translation>
    </message>
    <message>
        <source>The saved fixes are damaged. %1 Repair or remove the file; it has not been changed.</source>
        <translation>Die gespeicherten Korrekturen sind beschädigt. %1 Reparieren oder entfernen Sie die Datei; sie wurde nicht verändert.</translation>
    </message>
    <message>
        <source>This Schema Registry response holds an Avro or Protobuf schema, not a JSON Schema.</source>
        <translation>Diese Antwort der Schema Registry enthält ein Avro- oder Protobuf-Schema, kein JSON Schema.</translation>
    </message>
    <message>
        <source>The schema checks nothing: its top level has no keyword such as “type”, “properties” or “$ref”. For a sample payload, choose “Infer from sample file”. In an OpenAPI document, add a “$ref” to the payload&apos;s schema.</source>
        <translation>Das Schema prüft nichts: Auf oberster Ebene fehlt ein Schlüsselwort wie „type“, „properties“ oder „$ref“. Wählen Sie für eine Beispiel-Payload „Aus Beispieldatei ableiten“. Ergänzen Sie in einem OpenAPI-Dokument ein „$ref“ auf das Schema der Payload.</translation>
    </message>
    <message>
        <source>A schema pattern is longer than %1 characters.</source>
        <translation>Ein Muster im Schema ist länger als %1 Zeichen.</translation>
    </message>
    <message>
        <source>The filter is too long (limit: %L1 characters).</source>
        <translation>Der Filter ist zu lang (Limit: %L1 Zeichen).</translation>
    </message>
    <message>
        <source>Brackets are nested too deeply (limit: %1 levels).</source>
        <translation>Die Klammern sind zu tief verschachtelt (Limit: %1 Ebenen).</translation>
    </message>
    <message>
        <source>Write the number with a decimal point and without thousands separators.</source>
        <translation>Schreiben Sie die Zahl mit Dezimalpunkt und ohne Tausendertrennzeichen.</translation>
    </message>
    <message>
        <source>Only sizes, retry counts, times and JSON values can be compared with &lt; or &gt;.</source>
        <translation>Nur Größen, Wiederholungen, Zeiten und JSON-Werte lassen sich mit &lt; oder &gt; vergleichen.</translation>
    </message>
    <message>
        <source>Write the date as year-month-day, such as 2026-07-01.</source>
        <translation>Schreiben Sie das Datum als Jahr-Monat-Tag, z. B. 2026-07-01.</translation>
    </message>
    <message>
        <source>Write the time zone as an offset, such as +02:00.</source>
        <translation>Schreiben Sie die Zeitzone als Versatz, z. B. +02:00.</translation>
    </message>
    <message>
        <source>Unknown field. A payload field starts with / or $.</source>
        <translation>Unbekanntes Feld. Ein Payload-Feld beginnt mit / oder $.</translation>
    </message>
    <message>
        <source>Column %1: %2</source>
        <translation>Spalte %1: %2</translation>
    </message>
    <message>
        <source>Read as: %1</source>
        <translation>Gelesen als: %1</translation>
    </message>
    <message>
        <source>payload has field %1</source>
        <translation>Payload hat Feld %1</translation>
    </message>
    <message>
        <source>Edit the connection, or correct the file and restart Dead Letter Office.</source>
        <translation>Bearbeiten Sie die Verbindung, oder korrigieren Sie die Datei und starten Sie Dead Letter Office neu.</translation>
    </message>
    <message>
        <source>The connections file is damaged and was left unchanged. %1</source>
        <translation>Die Verbindungsdatei ist beschädigt und wurde nicht verändert. %1</translation>
    </message>
    <message>
        <source>“size” must be a whole number of bytes.</source>
        <translation>„size“ muss eine ganze Zahl von Bytes sein.</translation>
    </message>
    <message>
        <source>“symbols” must be an array of strings.</source>
        <translation>„symbols“ muss ein Array von Strings sein.</translation>
    </message>
    <message>
        <source>“fields” must be an array of objects, each with a “name” and a “type”.</source>
        <translation>„fields“ muss ein Array von Objekten mit je „name“ und „type“ sein.</translation>
    </message>
    <message>
        <source>“name” must be a non-empty string.</source>
        <translation>„name“ muss ein nicht leerer String sein.</translation>
    </message>
    <message>
        <source>The escape sequence is half of a surrogate pair.</source>
        <translation>Die Escape-Sequenz ist die Hälfte eines Surrogatpaars.</translation>
    </message>
    <message>
        <source>An Avro type must be a name in quotes, an object or an array.</source>
        <translation>Ein Avro-Typ muss ein Name in Anführungszeichen, ein Objekt oder ein Array sein.</translation>
    </message>
    <message>
        <source>Unknown Avro type “%1”. Use a primitive type, or define it earlier in this file.</source>
        <translation>Unbekannter Avro-Typ „%1“. Verwenden Sie einen primitiven Typ oder definieren Sie ihn weiter oben in dieser Datei.</translation>
    </message>
    <message>
        <source>The type “%1” is defined twice. After its definition, refer to it by name.</source>
        <translation>Der Typ „%1“ ist zweimal definiert. Verweisen Sie nach der Definition mit dem Namen darauf.</translation>
    </message>
    <message>
        <source>A union cannot directly contain another union.</source>
        <translation>Eine Union darf nicht direkt eine weitere Union enthalten.</translation>
    </message>
    <message>
        <source>“%1” is missing in this object.</source>
        <translation>„%1“ fehlt in diesem Objekt.</translation>
    </message>
    <message>
        <source>This is an Avro protocol. Select the schema of the message&apos;s type.</source>
        <translation>Dies ist ein Avro-Protokoll. Wählen Sie das Schema des Nachrichtentyps.</translation>
    </message>
    <message>
        <source>This Schema Registry response holds a JSON or Protobuf schema, not an Avro schema.</source>
        <translation>Diese Antwort der Schema Registry enthält ein JSON- oder Protobuf-Schema, kein Avro-Schema.</translation>
    </message>
    <message>
        <source>The header of the Avro container is damaged or larger than %1.</source>
        <translation>Der Header des Avro-Containers ist beschädigt oder größer als %1.</translation>
    </message>
    <message>
        <source>Cannot open the plan: it exceeds the limit of %1 messages.</source>
        <translation>Der Plan kann nicht geöffnet werden: Er überschreitet das Limit von %1 Nachrichten.</translation>
    </message>
    <message>
        <source>Cannot open the plan: its headers and other fields exceed the limit of %1.</source>
        <translation>Der Plan kann nicht geöffnet werden: Seine Header und übrigen Felder überschreiten das Limit von %1.</translation>
    </message>
    <message numerus="yes">
        <source>Includes %Ln changed payload(s).</source>
        <translation>
            <numerusform>Enthält %Ln geänderte Payload.</numerusform>
            <numerusform>Enthält %Ln geänderte Payloads.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln message(s) whose payload was changed.</source>
        <translation>
            <numerusform>%Ln Nachricht mit geänderter Payload wurde übersprungen.</numerusform>
            <numerusform>%Ln Nachrichten mit geänderter Payload wurden übersprungen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Skipped %Ln repeat(s) of earlier messages.</source>
        <translation>
            <numerusform>%Ln Wiederholung einer früheren Nachricht wurde übersprungen.</numerusform>
            <numerusform>%Ln Wiederholungen früherer Nachrichten wurden übersprungen.</numerusform>
        </translation>
    </message>
    <message>
        <source>The payload was changed.</source>
        <translation>Die Payload wurde geändert.</translation>
    </message>
    <message>
        <source>The payload of %1 was changed.</source>
        <translation>Die Payload von %1 wurde geändert.</translation>
    </message>
    <message numerus="yes">
        <source>Not listed: %Ln more line(s).</source>
        <translation>
            <numerusform>Nicht aufgeführt: %Ln weitere Zeile.</numerusform>
            <numerusform>Nicht aufgeführt: %Ln weitere Zeilen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Format: %1. Each message is published as a new message. Nothing is deleted.</source>
        <translation>Format: %1. Jede Nachricht wird als neue Nachricht veröffentlicht. Nichts wird gelöscht.</translation>
    </message>
    <message>
        <source>The dead letters of this queue are in “%1”. Use that name instead.</source>
        <translation>Die Dead Letters dieser Queue liegen in „%1“. Verwenden Sie stattdessen diesen Namen.</translation>
    </message>
    <message>
        <source>The broker has no such queue.</source>
        <translation>Der Broker hat keine solche Queue.</translation>
    </message>
    <message>
        <source>Check the name, or refresh.</source>
        <translation>Prüfen Sie den Namen, oder aktualisieren Sie.</translation>
    </message>
    <message>
        <source>The item was not found on the broker.</source>
        <translation>Das Element wurde auf dem Broker nicht gefunden.</translation>
    </message>
    <message>
        <source>The file may contain messages that were already redriven or discarded. This cannot be checked, so they would be sent too. The originals stay open in the DLQ. To redrive them, open the DLQ instead.</source>
        <translation>Die Datei kann Nachrichten enthalten, die bereits erneut gesendet oder verworfen wurden. Das lässt sich nicht prüfen, daher würden auch sie gesendet. Die Originale bleiben in der DLQ offen. Öffnen Sie für einen Redrive stattdessen die DLQ.</translation>
    </message>
    <message>
        <source>Plain payloads have no IDs. If you imported this file before and have changed it since, its messages will be sent again.</source>
        <translation>Reine Payloads haben keine IDs. Wenn Sie diese Datei schon importiert und seitdem geändert haben, werden ihre Nachrichten erneut gesendet.</translation>
    </message>
    <message>
        <source>The limit of %1 rules has been reached.</source>
        <translation>Das Limit von %1 Regeln ist erreicht.</translation>
    </message>
    <message>
        <source>Schema %1 is invalid or not supported.</source>
        <translation>Schema %1 ist ungültig oder wird nicht unterstützt.</translation>
    </message>
    <message>
        <source>Schema %1: %2</source>
        <translation>Schema %1: %2</translation>
    </message>
    <message>
        <source>The schema is larger than the limit of %1.</source>
        <translation>Das Schema ist größer als das Limit von %1.</translation>
    </message>
    <message>
        <source>The payload is larger than the limit of %1.</source>
        <translation>Die Payload ist größer als das Limit von %1.</translation>
    </message>
    <message>
        <source>The schema has more than the limit of %L1 references.</source>
        <translation>Das Schema überschreitet das Limit von %L1 Referenzen.</translation>
    </message>
    <message>
        <source>A type name with its namespace is longer than the limit of %L1 bytes.</source>
        <translation>Ein Typname überschreitet mit seinem Namespace das Limit von %L1 Bytes.</translation>
    </message>
    <message>
        <source>The schema has more than the limit of %L1 message types.</source>
        <translation>Das Schema überschreitet das Limit von %L1 Nachrichtentypen.</translation>
    </message>
    <message>
        <source>The saved fixes would exceed the limit of %1.</source>
        <translation>Die gespeicherten Korrekturen würden das Limit von %1 überschreiten.</translation>
    </message>
    <message>
        <source>Schema validation skipped: the payload has a number outside the range of a 64-bit float.</source>
        <translation>Schemaprüfung übersprungen: Die Payload enthält eine Zahl außerhalb des Bereichs einer 64-Bit-Gleitkommazahl.</translation>
    </message>
    <message>
        <source>The payload change exceeds the limit of %1. %2</source>
        <translation>Die Payload-Änderung überschreitet das Limit von %1. %2</translation>
    </message>
    <message>
        <source>Message %1 exceeds the line size limit of %2. %3</source>
        <translation>Nachricht %1 überschreitet das Limit von %2 pro Zeile. %3</translation>
    </message>
    <message>
        <source>Create a plan without it.</source>
        <translation>Erstellen Sie einen Plan ohne diese Nachricht.</translation>
    </message>
    <message>
        <source>The plan exceeds the limit of %1 messages. %2</source>
        <translation>Der Plan überschreitet das Limit von %1 Nachrichten. %2</translation>
    </message>
    <message>
        <source>The queue and consumer group names exceed the limit of %1 for the first line of a JSONL export. Nothing was written.</source>
        <translation>Die Namen der Queue und der Consumer-Gruppe überschreiten das Limit von %1 für die erste Zeile eines JSONL-Exports. Es wurde nichts geschrieben.</translation>
    </message>
    <message numerus="yes">
        <source>Omitted %Ln message(s) too large for this format (limit: %1): %2</source>
        <translation>
            <numerusform>%Ln Nachricht ausgelassen, da zu groß für dieses Format (Limit: %1): %2</numerusform>
            <numerusform>%Ln Nachrichten ausgelassen, da zu groß für dieses Format (Limit: %1): %2</numerusform>
        </translation>
    </message>
    <message>
        <source>The keychain</source>
        <translation>Der Schlüsselbund</translation>
    </message>
    <message>
        <source>Unlock the keychain, or install one such as GNOME Keyring or KWallet, then try again.</source>
        <translation>Entsperren Sie den Schlüsselbund oder installieren Sie einen, etwa GNOME Keyring oder KWallet, und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>The journal</source>
        <translation>Das Journal</translation>
    </message>
    <message>
        <source>The drafts file</source>
        <translation>Die Entwurfsdatei</translation>
    </message>
    <message>
        <source>The depth history</source>
        <translation>Der DLQ-Tiefenverlauf</translation>
    </message>
    <message>
        <source>The settings file</source>
        <translation>Die Einstellungsdatei</translation>
    </message>
    <message>
        <source>Check the settings folder&apos;s free space and permissions.</source>
        <translation>Prüfen Sie Speicherplatz und Berechtigungen des Einstellungsordners.</translation>
    </message>
    <message>
        <source>The file</source>
        <translation>Die Datei</translation>
    </message>
    <message>
        <source>Check the file, its permissions and the free space in its folder.</source>
        <translation>Prüfen Sie die Datei, ihre Berechtigungen und den Speicherplatz in ihrem Ordner.</translation>
    </message>
    <message>
        <source>The practice broker</source>
        <translation>Der Übungsbroker</translation>
    </message>
    <message>
        <source>It needs a free port on 127.0.0.1. Check that no firewall or sandbox prevents that.</source>
        <translation>Er benötigt einen freien Port auf 127.0.0.1. Prüfen Sie, ob eine Firewall oder Sandbox das verhindert.</translation>
    </message>
    <message>
        <source>The Schema Registry</source>
        <translation>Die Schema Registry</translation>
    </message>
    <message>
        <source>Check the Schema Registry, its URL and its credentials.</source>
        <translation>Prüfen Sie die Schema Registry, ihre URL und ihre Zugangsdaten.</translation>
    </message>
    <message>
        <source>The AWS sign-in service</source>
        <translation>Der AWS-Anmeldedienst</translation>
    </message>
    <message>
        <source>Check the AWS profile, and that AWS STS and SSO can be reached from this computer.</source>
        <translation>Prüfen Sie das AWS-Profil und ob AWS STS und SSO von diesem Computer aus erreichbar sind.</translation>
    </message>
    <message>
        <source>The identity provider</source>
        <translation>Der Identitätsanbieter</translation>
    </message>
    <message>
        <source>Check the token URL, the client ID, the client secret and the scope.</source>
        <translation>Prüfen Sie Token-URL, Client-ID, Client-Secret und Scope.</translation>
    </message>
    <message>
        <source>%1 could not be reached.</source>
        <comment>a component</comment>
        <translation>%1 ist nicht erreichbar.</translation>
    </message>
    <message>
        <source>%1 did not respond in time.</source>
        <comment>a component</comment>
        <translation>%1 hat nicht rechtzeitig geantwortet.</translation>
    </message>
    <message>
        <source>%1 could not be reached over TLS.</source>
        <comment>a component</comment>
        <translation>%1 ist über TLS nicht erreichbar.</translation>
    </message>
    <message>
        <source>%1 rejected the credentials.</source>
        <comment>a component</comment>
        <translation>%1 hat die Zugangsdaten abgelehnt.</translation>
    </message>
    <message>
        <source>%1 denied access.</source>
        <comment>a component</comment>
        <translation>%1 hat den Zugriff verweigert.</translation>
    </message>
    <message>
        <source>%1 does not have the requested entry.</source>
        <comment>a component</comment>
        <translation>%1 enthält den angeforderten Eintrag nicht.</translation>
    </message>
    <message>
        <source>%1 did not accept the request.</source>
        <comment>a component</comment>
        <translation>%1 hat die Anfrage nicht angenommen.</translation>
    </message>
    <message>
        <source>%1 is in use or was changed in the meantime.</source>
        <comment>a component</comment>
        <translation>%1 wird gerade verwendet oder wurde inzwischen geändert.</translation>
    </message>
    <message>
        <source>%1 is throttling requests.</source>
        <comment>a component</comment>
        <translation>%1 drosselt Anfragen.</translation>
    </message>
    <message>
        <source>%1 returned invalid data.</source>
        <comment>a component</comment>
        <translation>%1 hat ungültige Daten geliefert.</translation>
    </message>
    <message>
        <source>%1 exceeded a size limit.</source>
        <comment>a component</comment>
        <translation>%1 hat eine Größenbeschränkung überschritten.</translation>
    </message>
    <message>
        <source>%1 is unavailable.</source>
        <comment>a component</comment>
        <translation>%1 ist nicht verfügbar.</translation>
    </message>
    <message>
        <source>This broker does not accept one of the message&apos;s headers.</source>
        <translation>Dieser Broker akzeptiert einen Header der Nachricht nicht.</translation>
    </message>
    <message>
        <source>Dead Letter Office stopped at its own time or size limit.</source>
        <translation>Dead Letter Office hat an seiner eigenen Zeit- oder Größenbeschränkung abgebrochen.</translation>
    </message>
    <message>
        <source>Try again with fewer messages.</source>
        <translation>Versuchen Sie es mit weniger Nachrichten erneut.</translation>
    </message>
    <message>
        <source>Dead Letter Office refused the request and did not send it.</source>
        <translation>Dead Letter Office hat die Anfrage abgelehnt und nicht gesendet.</translation>
    </message>
    <message>
        <source>Dead Letter Office could not carry out the request.</source>
        <translation>Dead Letter Office konnte die Anfrage nicht ausführen.</translation>
    </message>
    <message>
        <source>Check your input and the connection&apos;s settings.</source>
        <translation>Prüfen Sie Ihre Eingabe und die Einstellungen der Verbindung.</translation>
    </message>
    <message>
        <source>No keychain is available.</source>
        <translation>Es ist kein Schlüsselbund verfügbar.</translation>
    </message>
    <message>
        <source>The keychain is locked or denied access.</source>
        <translation>Der Schlüsselbund ist gesperrt oder hat den Zugriff verweigert.</translation>
    </message>
    <message>
        <source>no keychain is available</source>
        <translation>Es ist kein Schlüsselbund verfügbar</translation>
    </message>
    <message>
        <source>the keychain is locked or denied access</source>
        <translation>Der Schlüsselbund ist gesperrt oder hat den Zugriff verweigert</translation>
    </message>
    <message>
        <source>The password of the proxy or Schema Registry could not be read: %1.</source>
        <translation>Das Passwort des Proxys oder der Schema Registry konnte nicht gelesen werden: %1.</translation>
    </message>
    <message>
        <source>The password was not saved: %1.</source>
        <translation>Das Passwort wurde nicht gespeichert: %1.</translation>
    </message>
    <message>
        <source>A saved password may not have been deleted: %1.</source>
        <translation>Ein gespeichertes Passwort wurde möglicherweise nicht gelöscht: %1.</translation>
    </message>
    <message>
        <source>Look for it in the system&apos;s keychain manager.</source>
        <translation>Suchen Sie es in der Schlüsselbundverwaltung des Systems.</translation>
    </message>
    <message>
        <source>The payload has invalid UTF-8, which this broker cannot store.</source>
        <translation>Die Payload enthält ungültiges UTF-8, das dieser Broker nicht speichern kann.</translation>
    </message>
    <message>
        <source>This broker cannot store an unpaired surrogate (\ud800–\udfff).</source>
        <translation>Dieser Broker kann ein einzelnes Surrogat (\ud800–\udfff) nicht speichern.</translation>
    </message>
    <message>
        <source>This broker cannot store the character \u0000.</source>
        <translation>Dieser Broker kann das Zeichen \u0000 nicht speichern.</translation>
    </message>
    <message>
        <source>A number in the payload is too large for this broker.</source>
        <translation>Eine Zahl in der Payload ist für diesen Broker zu groß.</translation>
    </message>
    <message>
        <source>This broker does not accept a character in the payload.</source>
        <translation>Dieser Broker akzeptiert ein Zeichen in der Payload nicht.</translation>
    </message>
    <message>
        <source>The payload exceeds this broker&apos;s nesting limit.</source>
        <translation>Die Payload ist für diesen Broker zu tief verschachtelt.</translation>
    </message>
    <message>
        <source>Discarded. The message stays on the broker until retention removes it.</source>
        <translation>Verworfen. Die Nachricht bleibt bis zum Ende der Aufbewahrungsfrist auf dem Broker.</translation>
    </message>
    <message>
        <source>Paused. %1</source>
        <translation>Pausiert. %1</translation>
    </message>
    <message>
        <source>Cannot connect or sign in for %1</source>
        <comment>duration</comment>
        <translation>Verbindung oder Anmeldung nicht möglich, Dauer: %1</translation>
    </message>
    <message>
        <source>Transaction ID: %1.</source>
        <translation>Transaktions-ID: %1.</translation>
    </message>
    <message>
        <source>The broker removed the dead letter, but the copy is only in its spool and may never arrive.</source>
        <translation>Der Broker hat den Dead Letter entfernt, aber die Kopie liegt nur in seinem Puffer und kommt möglicherweise nie an.</translation>
    </message>
    <message>
        <source>Resolve the outcome when the broker has left maintenance mode or its database is back.</source>
        <translation>Klären Sie das Ergebnis, sobald der Broker den Wartungsmodus verlassen hat oder seine Datenbank wieder erreichbar ist.</translation>
    </message>
    <message>
        <source>The queue has unreadable entries, so it is unknown what else would be deleted with this message. A republish or delete can be forced.</source>
        <translation>Die Queue enthält unlesbare Einträge. Daher ist unbekannt, was mit dieser Nachricht noch gelöscht würde. Neuveröffentlichen oder Löschen lässt sich erzwingen.</translation>
    </message>
    <message>
        <source>The destination is the DLQ itself. Choose the queue that the consumer reads.</source>
        <translation>Das Ziel ist die DLQ selbst. Wählen Sie die Queue, die der Consumer liest.</translation>
    </message>
    <message numerus="yes">
        <source>Out of order: later messages may have overtaken %Ln earlier message(s).</source>
        <translation>
            <numerusform>Andere Reihenfolge: Spätere Nachrichten wurden möglicherweise vor %Ln früheren Nachricht gesendet.</numerusform>
            <numerusform>Andere Reihenfolge: Spätere Nachrichten wurden möglicherweise vor %Ln früheren Nachrichten gesendet.</numerusform>
        </translation>
    </message>
    <message>
        <source>Paused: the remaining messages would overtake one whose outcome is unknown.</source>
        <translation>Pausiert: Die übrigen Nachrichten würden eine Nachricht mit unbekanntem Ergebnis überholen.</translation>
    </message>
    <message>
        <source>The message could not be received: another consumer or an interrupted run may hold it. Nothing was deleted. Try again when the message has been released.</source>
        <translation>Die Nachricht konnte nicht empfangen werden: Ein anderer Consumer oder ein unterbrochener Lauf hält sie möglicherweise. Nichts wurde gelöscht. Versuchen Sie es erneut, wenn die Nachricht freigegeben ist.</translation>
    </message>
    <message>
        <source>“%1” has new dead letters that may be the redriven messages.</source>
        <translation>„%1“ enthält neue Dead Letters, die die erneut gesendeten Nachrichten sein könnten.</translation>
    </message>
    <message>
        <source>%1 The dead letter was already marked as handled.</source>
        <translation>%1 Der Dead Letter war bereits als erledigt markiert.</translation>
    </message>
    <message>
        <source>The broker reports the redrive as done, but the DLQ&apos;s depth was about %1 afterwards.</source>
        <translation>Der Broker meldet den Redrive als abgeschlossen, aber die DLQ-Tiefe lag danach bei etwa %1.</translation>
    </message>
    <message>
        <source>The broker reports the redrive as done. The DLQ has not been counted since.</source>
        <translation>Der Broker meldet den Redrive als abgeschlossen. Die DLQ wurde seitdem nicht gezählt.</translation>
    </message>
    <message>
        <source>Paused: a server-side redrive of this DLQ is running.</source>
        <translation>Pausiert: Ein serverseitiger Redrive dieser DLQ läuft.</translation>
    </message>
    <message>
        <source>Wait for it to end. %1</source>
        <translation>Warten Sie, bis er beendet ist. %1</translation>
    </message>
    <message>
        <source>The redriven messages may still be in “%1”: waiting, delayed or unacknowledged.</source>
        <translation>Die erneut gesendeten Nachrichten liegen möglicherweise noch in „%1“: wartend, verzögert oder unbestätigt.</translation>
    </message>
    <message>
        <source>The broker counts them but did not deliver them. Its count may be out of date, or messages are still arriving. Read again in a minute.</source>
        <translation>Der Broker zählt sie, hat sie aber nicht zugestellt. Seine Zählung kann veraltet sein, oder es treffen noch Nachrichten ein. Aktualisieren Sie in einer Minute.</translation>
    </message>
    <message>
        <source>The queue reached its limit of in-flight messages. Redrive or delete the listed messages, or use a server-side redrive.</source>
        <translation>Die Queue hat ihr Limit für In-Flight-Nachrichten erreicht. Führen Sie für die aufgelisteten Nachrichten einen Redrive aus, löschen Sie sie oder verwenden Sie einen serverseitigen Redrive.</translation>
    </message>
    <message>
        <source>The response to a receive request was lost. Its messages stay hidden until their visibility timeout expires. Read again later.</source>
        <translation>Die Antwort auf eine Empfangsanfrage ging verloren. Ihre Nachrichten bleiben verborgen, bis das Visibility Timeout abläuft. Aktualisieren Sie später.</translation>
    </message>
    <message>
        <source>The visibility timeout of the messages already read could not be extended, so the broker delivered those again. Check the permission to change message visibility.</source>
        <translation>Das Visibility Timeout der bereits gelesenen Nachrichten konnte nicht verlängert werden, daher hat der Broker sie erneut zugestellt. Prüfen Sie die Berechtigung zum Ändern der Sichtbarkeit von Nachrichten.</translation>
    </message>
    <message>
        <source>Another client has received them and not acknowledged them yet. Read again later.</source>
        <translation>Ein anderer Client hat sie empfangen und noch nicht bestätigt. Aktualisieren Sie später.</translation>
    </message>
    <message>
        <source>A running redrive or deletion holds them. Read again when it has finished.</source>
        <translation>Ein laufender Redrive oder Löschvorgang hält sie. Aktualisieren Sie, wenn er beendet ist.</translation>
    </message>
    <message>
        <source>The queue is too large to read at once. Redrive or delete the listed messages, then read again.</source>
        <translation>Die Queue ist zu groß, um sie auf einmal zu lesen. Senden Sie die aufgeführten Nachrichten erneut oder löschen Sie sie, und aktualisieren Sie dann.</translation>
    </message>
    <message>
        <source>Reading stopped at half of the consumer timeout. Redrive or delete the listed messages, then read again.</source>
        <translation>Das Lesen endete nach dem halben Consumer-Timeout. Senden Sie die aufgeführten Nachrichten erneut oder löschen Sie sie, und aktualisieren Sie dann.</translation>
    </message>
    <message>
        <source>They are behind an open transaction. Read again when it is committed or aborted.</source>
        <translation>Sie liegen hinter einer offenen Transaktion. Aktualisieren Sie, sobald diese abgeschlossen oder abgebrochen ist.</translation>
    </message>
    <message>
        <source>Reading stopped at a message that is near its delivery limit and could not be replaced with a fresh copy. Raise the queue&apos;s delivery limit.</source>
        <translation>Das Lesen endete bei einer Nachricht nahe ihrem Zustelllimit, die nicht durch eine neue Kopie ersetzt werden konnte. Erhöhen Sie das Zustelllimit der Queue.</translation>
    </message>
    <message>
        <source>Messages are hidden while in flight with another consumer or queued behind another in their message group. Read again later.</source>
        <translation>Nachrichten sind unsichtbar, solange ein anderer Consumer sie verarbeitet oder sie in ihrer Nachrichtengruppe hinter einer anderen warten. Aktualisieren Sie später.</translation>
    </message>
    <message>
        <source>The original message cannot be taken from this failure record, or the connection does not have the failure mapping that it was listed with. Correct the mapping, or set the connection to keep failure data.</source>
        <translation>Die ursprüngliche Nachricht lässt sich diesem Fehlerdatensatz nicht entnehmen, oder der Verbindung fehlt die Fehlerzuordnung, mit der er gelistet wurde. Korrigieren Sie die Zuordnung, oder lassen Sie die Verbindung Fehlerdaten behalten.</translation>
    </message>
    <message>
        <source>Paused: at least one canary message failed again.</source>
        <translation>Pausiert: Mindestens eine Canary-Nachricht ist erneut fehlgeschlagen.</translation>
    </message>
    <message>
        <source>No DLQ of “%1” is known to keep a message that fails.</source>
        <translation>Für „%1“ ist keine DLQ bekannt, die eine fehlgeschlagene Nachricht behält.</translation>
    </message>
    <message>
        <source>Specify the fields.</source>
        <translation>Geben Sie die Felder an.</translation>
    </message>
    <message>
        <source>“%1” is not a valid field here. Examples: customer.id, /lines/0/price</source>
        <translation>„%1“ ist hier kein gültiges Feld. Beispiele: customer.id, /lines/0/price</translation>
    </message>
    <message>
        <source>The file has no column “%1”. If it has another heading, write FIELD=HEADING.</source>
        <translation>Die Datei hat keine Spalte „%1“. Bei einer anderen Überschrift schreiben Sie FELD=ÜBERSCHRIFT.</translation>
    </message>
    <message>
        <source>The column “%1” occurs twice, or is used twice.</source>
        <translation>Die Spalte „%1“ kommt zweimal vor oder wird zweimal verwendet.</translation>
    </message>
    <message>
        <source>A quoted cell is not closed, or text follows it.</source>
        <translation>Ein Anführungszeichen wird nicht geschlossen, oder danach folgt Text.</translation>
    </message>
    <message>
        <source>The row has more cells than the heading. A cell that contains the separator needs quotes.</source>
        <translation>Die Zeile hat mehr Zellen als die Überschrift. Eine Zelle mit dem Trennzeichen braucht Anführungszeichen.</translation>
    </message>
    <message>
        <source>The file has no rows below its heading.</source>
        <translation>Die Datei hat keine Zeilen unter der Überschrift.</translation>
    </message>
    <message>
        <source>“%1” is not a date format. Use iso, seconds, milliseconds or a pattern such as dd.MM.yyyy HH:mm:ss.</source>
        <translation>„%1“ ist kein Datumsformat. Verwenden Sie iso, seconds, milliseconds oder ein Muster wie dd.MM.yyyy HH:mm:ss.</translation>
    </message>
    <message>
        <source>The queue&apos;s decoder “%1” cannot read the payload.</source>
        <translation>Der Decoder „%1“ der Queue kann die Payload nicht lesen.</translation>
    </message>
    <message>
        <source>The change was made with the queue&apos;s decoders, which are not set up here.</source>
        <translation>Die Änderung wurde mit den Decodern der Queue erstellt, die hier nicht eingerichtet sind.</translation>
    </message>
    <message>
        <source>The CSV file has no row for the message.</source>
        <translation>Die CSV-Datei hat keine Zeile für die Nachricht.</translation>
    </message>
    <message>
        <source>The CSV file has several rows for the message.</source>
        <translation>Die CSV-Datei hat mehrere Zeilen für die Nachricht.</translation>
    </message>
    <message>
        <source>The cell for %1 is empty.</source>
        <translation>Die Zelle für %1 ist leer.</translation>
    </message>
    <message>
        <source>The type of %1 is ambiguous. Add :text, :number or :boolean to the field.</source>
        <translation>Der Typ von %1 ist mehrdeutig. Hängen Sie :text, :number oder :boolean an das Feld an.</translation>
    </message>
    <message>
        <source>The number for %1 is ambiguous: its separator may mark decimals or thousands.</source>
        <translation>Die Zahl für %1 ist mehrdeutig: Ihr Trennzeichen kann Dezimalstellen oder Tausender markieren.</translation>
    </message>
    <message>
        <source>Values from a CSV file</source>
        <translation>Werte aus einer CSV-Datei</translation>
    </message>
    <message>
        <source>Convert a field</source>
        <translation>Feld umwandeln</translation>
    </message>
    <message>
        <source>Plain text was chosen, but no key or decoder opens the whole payload, or it is not encrypted.</source>
        <translation>Klartext wurde gewählt, aber kein Schlüssel oder Decoder öffnet die ganze Payload, oder sie ist nicht verschlüsselt.</translation>
    </message>
    <message>
        <source>Replayed %1.</source>
        <comment>a message ID</comment>
        <translation>Replay für %1 ausgeführt.</translation>
    </message>
    <message>
        <source>Discarded %1.</source>
        <comment>a message ID</comment>
        <translation>%1 verworfen.</translation>
    </message>
    <message>
        <source>Deleted %1.</source>
        <comment>a message ID</comment>
        <translation>%1 gelöscht.</translation>
    </message>
    <message>
        <source>Republished %1.</source>
        <comment>a message ID</comment>
        <translation>%1 neu veröffentlicht.</translation>
    </message>
    <message>
        <source>Republished %1. Original kept.</source>
        <comment>a message ID</comment>
        <translation>%1 neu veröffentlicht. Original behalten.</translation>
    </message>
    <message>
        <source>%1 Also deleted in: %2</source>
        <comment>a result; consumer groups</comment>
        <translation>%1 Auch gelöscht in: %2</translation>
    </message>
    <message>
        <source>The value for %1 does not have the expected type or format, or the field is an object or array.</source>
        <translation>Der Wert für %1 hat nicht den erwarteten Typ oder das erwartete Format, oder das Feld ist ein Objekt oder Array.</translation>
    </message>
    <message>
        <source>Messages are still failing (last seen: %1). Unless the cause is fixed, they will fail again.</source>
        <translation>Nachrichten schlagen weiterhin fehl (zuletzt gesehen: %1). Ohne Behebung der Ursache schlagen sie erneut fehl.</translation>
    </message>
    <message>
        <source>Redrive ID: %1.</source>
        <translation>Redrive-ID: %1.</translation>
    </message>
    <message>
        <source>%1 is encrypted, and cannot be moved or copied to a place that is not.</source>
        <translation>%1 ist verschlüsselt und kann nicht an eine unverschlüsselte Stelle verschoben oder kopiert werden.</translation>
    </message>
    <message>
        <source>Look for the ID %2 in %1, then record whether it arrived under “Unfinished actions”.</source>
        <translation>Suchen Sie die ID %2 in %1 und halten Sie dann unter „Offene Aktionen“ fest, ob sie angekommen ist.</translation>
    </message>
    <message>
        <source>The redriven messages may be waiting for a retry in “%1”.</source>
        <translation>Die erneut gesendeten Nachrichten warten möglicherweise in „%1“ auf einen weiteren Versuch.</translation>
    </message>
    <message>
        <source>Could not fetch schema %1. Check the Schema Registry and its URL. If it has several contexts, add /contexts/NAME.</source>
        <translation>Schema %1 konnte nicht abgerufen werden. Prüfen Sie die Schema Registry und ihre URL. Hat sie mehrere Kontexte, hängen Sie /contexts/NAME an.</translation>
    </message>
    <message>
        <source>Check that it has a DLQ, that the DLQ is not full, and that neither it nor a shared error queue has a consumer.</source>
        <translation>Prüfen Sie, ob sie eine DLQ hat, die nicht voll ist, und ob weder diese noch eine gemeinsame Fehler-Queue einen Consumer hat.</translation>
    </message>
    <message>
        <source>The message lacks the field to match, or it is not text.</source>
        <translation>Der Nachricht fehlt das Vergleichsfeld, oder es ist kein Text.</translation>
    </message>
    <message>
        <source> (ID %1)</source>
        <translation> (ID %1)</translation>
    </message>
    <message numerus="yes">
        <source>%Ln dead letter(s) belong to a message that is already selected. All consumer groups receive every copy.</source>
        <translation>
            <numerusform>%Ln Dead Letter gehört zu einer bereits ausgewählten Nachricht. Alle Consumer-Gruppen erhalten jede Kopie.</numerusform>
            <numerusform>%Ln Dead Letters gehören zu bereits ausgewählten Nachrichten. Alle Consumer-Gruppen erhalten jede Kopie.</numerusform>
        </translation>
    </message>
    <message>
        <source>If %1 would still recognise a duplicate, the message is published again with the same ID, %2. Otherwise, nothing is sent, and the outcome stays unknown unless the copy is found.</source>
        <translation>Erkennt %1 ein Duplikat noch, wird die Nachricht mit derselben ID %2 erneut veröffentlicht. Andernfalls wird nichts gesendet, und das Ergebnis bleibt unbekannt, sofern die Kopie nicht gefunden wird.</translation>
    </message>
    <message>
        <source>Once the copy is confirmed, the original is deleted.</source>
        <translation>Sobald die Kopie bestätigt ist, wird das Original gelöscht.</translation>
    </message>
    <message>
        <source>Resolved manually in the journal: the message arrived in %1.</source>
        <translation>Im Journal manuell geklärt: Die Nachricht ist in %1 angekommen.</translation>
    </message>
    <message>
        <source>The canary was not checked, because it included every remaining message.</source>
        <translation>Der Canary wurde nicht geprüft, weil er alle verbleibenden Nachrichten umfasste.</translation>
    </message>
    <message>
        <source>%1 The dead letter had already left the DLQ before it could be deleted. If someone else redrove it, there is a duplicate.</source>
        <translation>%1 Der Dead Letter war schon vor dem Löschen nicht mehr in der DLQ. Falls jemand anderes ihn erneut gesendet hat, gibt es ein Duplikat.</translation>
    </message>
    <message>
        <source>The dead letter is no longer in the DLQ, and its copy may not have arrived. Someone else may have redriven it. The message is saved in the trash.</source>
        <translation>Der Dead Letter ist nicht mehr in der DLQ, und seine Kopie ist möglicherweise nicht angekommen. Jemand anderes hat ihn vielleicht erneut gesendet. Die Nachricht liegt im Papierkorb.</translation>
    </message>
    <message>
        <source>Nothing was sent: the journal shows that this message, or one with the same origin, was already sent. Sending it again creates a duplicate.</source>
        <translation>Nicht gesendet: Laut Journal wurde diese Nachricht oder eine mit demselben Ursprung bereits gesendet. Erneutes Senden erzeugt ein Duplikat.</translation>
    </message>
    <message>
        <source>Skipped: this run did not complete an earlier message in its partition.</source>
        <translation>Übersprungen: Dieser Lauf hat eine frühere Nachricht der Partition nicht abgeschlossen.</translation>
    </message>
    <message>
        <source>Wait until they are released. %1</source>
        <translation>Warten Sie, bis sie freigegeben werden. %1</translation>
    </message>
    <message>
        <source>The message names no source queue, and its DLQ does not have exactly one. Specify a destination.</source>
        <translation>Die Nachricht nennt keine Quell-Queue, und ihre DLQ hat nicht genau eine. Geben Sie ein Ziel an.</translation>
    </message>
    <message>
        <source>Paused: the broker buffers messages instead of storing them, as in maintenance mode.</source>
        <translation>Pausiert: Der Broker puffert Nachrichten, statt sie zu speichern, etwa im Wartungsmodus.</translation>
    </message>
    <message>
        <source>Wait for that to end, and resolve the unfinished actions. %1</source>
        <translation>Warten Sie, bis das endet, und klären Sie die offenen Aktionen. %1</translation>
    </message>
    <message>
        <source>Canary: consumed; the wait is not over yet</source>
        <translation>Canary: konsumiert; die Wartezeit läuft noch</translation>
    </message>
    <message>
        <source>Canary: %1</source>
        <translation>Canary: %1</translation>
    </message>
    <message>
        <source>Paused: it is not known whether the canary has held.</source>
        <translation>Pausiert: Ob der Canary gehalten hat, ist unbekannt.</translation>
    </message>
    <message>
        <source>Resume sends all the rest.</source>
        <translation>„Fortsetzen“ sendet alle übrigen.</translation>
    </message>
    <message>
        <source>A spreadsheet has damaged the key or value, as in 1.2E+15, 88123.0, 7/1/2026 or #N/A. Format the column as text and enter it again. If the value is right, add “:text” to the field&apos;s name.</source>
        <translation>Eine Tabellenkalkulation hat den Schlüssel oder Wert beschädigt, etwa zu 1.2E+15, 88123.0, 7/1/2026 oder #NV. Formatieren Sie die Spalte als Text und geben Sie ihn erneut ein. Ist der Wert richtig, hängen Sie „:text“ an den Feldnamen an.</translation>
    </message>
    <message>
        <source>Replayed by the broker, according to the message.</source>
        <translation>Laut Nachricht vom Broker erneut zugestellt.</translation>
    </message>
    <message>
        <source>Redriven, according to the message.</source>
        <translation>Laut Nachricht zurückgeführt.</translation>
    </message>
    <message>
        <source>Redriven from %1, according to the message.</source>
        <translation>Laut Nachricht aus %1 zurückgeführt.</translation>
    </message>
    <message numerus="yes">
        <source>It was redriven %Ln time(s) in all.</source>
        <translation>
            <numerusform>Sie wurde insgesamt %Ln-mal zurückgeführt.</numerusform>
            <numerusform>Sie wurde insgesamt %Ln-mal zurückgeführt.</numerusform>
        </translation>
    </message>
    <message>
        <source>The messages with the notes, fixes and runs of their failure causes. It opens without a broker.</source>
        <translation>Die Nachrichten mit den Notizen, Korrekturen und Läufen ihrer Fehlerursachen. Die Datei lässt sich ohne Broker öffnen.</translation>
    </message>
    <message>
        <source>Notes: %1 · Fixes: %2 · Runs: %3</source>
        <translation>Notizen: %1 · Korrekturen: %2 · Läufe: %3</translation>
    </message>
    <message numerus="yes">
        <source>Omitted %Ln fix(es) that may contain masked or decrypted values.</source>
        <translation>
            <numerusform>%Ln Korrektur ausgelassen, die maskierte oder entschlüsselte Werte enthalten kann.</numerusform>
            <numerusform>%Ln Korrekturen ausgelassen, die maskierte oder entschlüsselte Werte enthalten können.</numerusform>
        </translation>
    </message>
    <message>
        <source>This message, or one with the same origin, was already sent.</source>
        <translation>Diese Nachricht oder eine mit demselben Ursprung wurde bereits gesendet.</translation>
    </message>
    <message>
        <source>Nothing was sent: someone else redrove this message to %1 at %2. Sending it again creates a duplicate.</source>
        <translation>Nichts wurde gesendet: Jemand anderes hat diese Nachricht bereits nach %1 zurückgeführt (%2). Erneutes Senden erzeugt ein Duplikat.</translation>
    </message>
    <message>
        <source>These messages are from a file. Open their DLQ to redrive or delete them.</source>
        <translation>Diese Nachrichten stammen aus einer Datei. Öffnen Sie ihre DLQ, um sie erneut zuzustellen oder zu löschen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln queue(s)</source>
        <translation>
            <numerusform>%Ln Queue</numerusform>
            <numerusform>%Ln Queues</numerusform>
        </translation>
    </message>
    <message>
        <source>DLQ of %1</source>
        <translation>DLQ von %1</translation>
    </message>
    <message>
        <source>%1: discard in %2</source>
        <translation>%1: in %2 verwerfen</translation>
    </message>
    <message>
        <source>%1: delete from %2</source>
        <translation>%1: aus %2 löschen</translation>
    </message>
    <message>
        <source>This connection is bound to cluster %1, but its address leads to another one (%2).</source>
        <translation>Diese Verbindung ist an Cluster %1 gebunden, aber ihre Adresse führt zu einem anderen (%2).</translation>
    </message>
    <message>
        <source>without queues or a name</source>
        <translation>ohne Queues oder Namen</translation>
    </message>
    <message>
        <source>Check your tunnel. If the cluster was rebuilt or renamed, rebind the connection.</source>
        <translation>Prüfen Sie Ihren Tunnel. Wurde der Cluster neu aufgesetzt oder umbenannt, binden Sie die Verbindung neu.</translation>
    </message>
    <message>
        <source>A gateway asks for a sign-in at %1. The sign-in is missing or has expired.</source>
        <translation>Ein Gateway verlangt eine Anmeldung unter %1. Die Anmeldung fehlt oder ist abgelaufen.</translation>
    </message>
    <message>
        <source>Sign in again, and renew the connection&apos;s token or secret header.</source>
        <translation>Melden Sie sich erneut an und erneuern Sie das Token oder den geheimen Header der Verbindung.</translation>
    </message>
    <message>
        <source>The message belongs to a different account or cluster than this connection.</source>
        <translation>Die Nachricht gehört zu einem anderen Konto oder Cluster als diese Verbindung.</translation>
    </message>
    <message>
        <source>Paused: the plan was created for a different account or cluster.</source>
        <translation>Pausiert: Der Plan wurde für ein anderes Konto oder einen anderen Cluster erstellt.</translation>
    </message>
    <message>
        <source>Connect to that one. %1</source>
        <translation>Verbinden Sie sich damit. %1</translation>
    </message>
    <message>
        <source>Paused: connection lost.</source>
        <translation>Pausiert: Verbindung verloren.</translation>
    </message>
    <message>
        <source>A check with the broker showed that the message did not arrive.%1</source>
        <translation>Die Prüfung beim Broker hat ergeben, dass die Nachricht nicht angekommen ist.%1</translation>
    </message>
    <message>
        <source>%1 The dead letter has left the DLQ, as expected after its acknowledgement.</source>
        <translation>%1 Der Dead Letter ist nicht mehr in der DLQ, wie nach seiner Bestätigung zu erwarten.</translation>
    </message>
    <message>
        <source>Paused: the connection is back.</source>
        <translation>Pausiert: Die Verbindung besteht wieder.</translation>
    </message>
    <message>
        <source>Choose Resume to send the rest.</source>
        <translation>Wählen Sie „Fortsetzen“, um den Rest zu senden.</translation>
    </message>
    <message>
        <source>Check your network or tunnel. When the broker is back, you can resume the run.</source>
        <translation>Prüfen Sie Ihr Netzwerk oder Ihren Tunnel. Sobald der Broker wieder erreichbar ist, können Sie den Lauf fortsetzen.</translation>
    </message>
    <message>
        <source>Run the command in a terminal. It may need you to sign in first. Here it has no shell, so no ~, variables or pipes.</source>
        <translation>Führen Sie den Befehl in einem Terminal aus. Möglicherweise müssen Sie sich zuerst anmelden. Hier läuft er ohne Shell, also ohne ~, Variablen und Pipes.</translation>
    </message>
    <message>
        <source>The edit changes a masked value. A fix can only rename, move, copy or remove one.</source>
        <translation>Die Bearbeitung ändert einen maskierten Wert. Eine Korrektur kann ihn nur umbenennen, verschieben, kopieren oder entfernen.</translation>
    </message>
    <message>
        <source>Masking rules: %1. Other private data may remain.</source>
        <translation>Maskierungsregeln: %1. Andere vertrauliche Daten können enthalten sein.</translation>
    </message>
    <message>
        <source>not recorded</source>
        <translation>nicht aufgezeichnet</translation>
    </message>
    <message>
        <source>The change has more than the limit of %L1 steps.</source>
        <translation>Die Änderung überschreitet das Limit von %L1 Schritten.</translation>
    </message>
    <message>
        <source>Replacing the whole payload cannot be combined with other steps.</source>
        <translation>Das Ersetzen der ganzen Payload lässt sich nicht mit anderen Schritten kombinieren.</translation>
    </message>
    <message>
        <source>Both paths must be the same up to the last “*”. Example: /items/*/qty and /items/*/quantity</source>
        <translation>Beide Pfade müssen bis zum letzten „*“ gleich sein. Beispiel: /items/*/qty und /items/*/quantity</translation>
    </message>
    <message>
        <source>“%1” is not a time zone. Examples: UTC, +02:00, Europe/Berlin</source>
        <translation>„%1“ ist keine Zeitzone. Beispiele: UTC, +02:00, Europe/Berlin</translation>
    </message>
    <message>
        <source>The conversion&apos;s setting “%1” is missing or invalid.</source>
        <translation>Die Einstellung „%1“ der Umwandlung fehlt oder ist ungültig.</translation>
    </message>
    <message>
        <source>“%1” is misspelt, or this change was created by another version of Dead Letter Office.</source>
        <translation>„%1“ ist falsch geschrieben, oder diese Änderung stammt aus einer anderen Version von Dead Letter Office.</translation>
    </message>
    <message>
        <source>The time in %1 has no zone. Enter the zone in the step that converts it.</source>
        <translation>Die Zeit in %1 hat keine Zeitzone. Geben Sie die Zone in dem Schritt ein, der sie umwandelt.</translation>
    </message>
    <message>
        <source>Step %1: %2</source>
        <translation>Schritt %1: %2</translation>
    </message>
    <message>
        <source>%L1 of %L2 processed messages</source>
        <translation>%L1 von %L2 verarbeiteten Nachrichten</translation>
    </message>
    <message>
        <source>%L1 of %L2 repaired messages</source>
        <translation>%L1 von %L2 korrigierten Nachrichten</translation>
    </message>
    <message>
        <source>%L1 of %L2 healthy messages</source>
        <translation>%L1 von %L2 intakten Nachrichten</translation>
    </message>
    <message>
        <source>The result is valid JSON.</source>
        <translation>Das Ergebnis ist gültiges JSON.</translation>
    </message>
    <message>
        <source>%1 have this type.</source>
        <translation>%1 haben diesen Typ.</translation>
    </message>
    <message>
        <source>The schema requires this type.</source>
        <translation>Das Schema verlangt diesen Typ.</translation>
    </message>
    <message>
        <source>%1 have this format.</source>
        <translation>%1 haben dieses Format.</translation>
    </message>
    <message>
        <source>The schema requires this format.</source>
        <translation>Das Schema verlangt dieses Format.</translation>
    </message>
    <message>
        <source>%1 have this value.</source>
        <translation>%1 haben diesen Wert.</translation>
    </message>
    <message>
        <source>The schema names this value.</source>
        <translation>Das Schema nennt diesen Wert.</translation>
    </message>
    <message>
        <source>%1 have this field.</source>
        <translation>%1 haben dieses Feld.</translation>
    </message>
    <message>
        <source>The schema requires this field.</source>
        <translation>Das Schema verlangt dieses Feld.</translation>
    </message>
    <message>
        <source>%1 do not have this field.</source>
        <translation>%1 haben dieses Feld nicht.</translation>
    </message>
    <message>
        <source>The schema does not have this field.</source>
        <translation>Das Schema kennt dieses Feld nicht.</translation>
    </message>
    <message>
        <source>The consumer&apos;s error asks for this.</source>
        <translation>Der Fehler des Consumers verlangt dies.</translation>
    </message>
    <message>
        <source>%1 stays</source>
        <translation>%1 bleibt</translation>
    </message>
    <message>
        <source>(absent)</source>
        <translation>(fehlt)</translation>
    </message>
    <message>
        <source>(removed)</source>
        <translation>(entfernt)</translation>
    </message>
    <message>
        <source>The original is not JSON, and no general rule gives your edit.</source>
        <translation>Das Original ist kein JSON, und keine allgemeine Regel ergibt Ihre Änderung.</translation>
    </message>
    <message>
        <source>The value belongs to this message, so it is not copied to others.</source>
        <translation>Der Wert gehört zu dieser Nachricht und wird nicht in andere kopiert.</translation>
    </message>
    <message>
        <source>The edit cannot be expressed as steps.</source>
        <translation>Die Änderung lässt sich nicht in Schritten ausdrücken.</translation>
    </message>
    <message>
        <source>Payload changed</source>
        <translation>Payload geändert</translation>
    </message>
    <message>
        <source>Run %1: %2. This message is not among them.</source>
        <translation>Lauf %1: %2. Diese Nachricht gehört nicht dazu.</translation>
    </message>
    <message>
        <source>Run %1: %2.</source>
        <translation>Lauf %1: %2.</translation>
    </message>
    <message>
        <source>Earlier redrive to %1: %2</source>
        <comment>queues, and whether the redrive has held</comment>
        <translation>Früherer Redrive nach %1: %2</translation>
    </message>
    <message>
        <source>%1 more not held</source>
        <translation>weitere offen: %1</translation>
    </message>
    <message>
        <source>Any queue</source>
        <translation>Beliebige Queue</translation>
    </message>
    <message>
        <source>This rule cannot fire: its connection was removed or is a file. Choose another connection.</source>
        <translation>Diese Regel kann nicht auslösen: Ihre Verbindung wurde entfernt oder ist eine Datei. Wählen Sie eine andere Verbindung.</translation>
    </message>
    <message>
        <source>This rule cannot fire: this broker’s dead letters have no consumer group. Clear the group.</source>
        <translation>Diese Regel kann nicht auslösen: Die Dead Letters dieses Brokers haben keine Consumer-Gruppe. Leeren Sie das Feld für die Gruppe.</translation>
    </message>
    <message>
        <source>This rule cannot fire: there is no consumer group “%1”. Check the name.</source>
        <translation>Diese Regel kann nicht auslösen: Es gibt keine Consumer-Gruppe „%1“. Prüfen Sie den Namen.</translation>
    </message>
    <message>
        <source>%1: not evaluated, because the depth is unknown. Open the queue to see why.</source>
        <translation>%1: nicht ausgewertet, weil die Tiefe unbekannt ist. Öffnen Sie die Queue, um den Grund zu sehen.</translation>
    </message>
    <message>
        <source>%1: not evaluated, because the messages cannot be read. Open the queue to see why.</source>
        <translation>%1: nicht ausgewertet, weil die Nachrichten nicht gelesen werden können. Öffnen Sie die Queue, um den Grund zu sehen.</translation>
    </message>
    <message>
        <source>%1: not evaluated, because a message has no failure time or send time. Use a depth rule.</source>
        <translation>%1: nicht ausgewertet, weil eine Nachricht weder Fehler- noch Sendezeitpunkt hat. Verwenden Sie eine Regel für die Tiefe.</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>mindestens %1</translation>
    </message>
    <message>
        <source>All queues</source>
        <translation>Alle Queues</translation>
    </message>
    <message>
        <source>Not recorded: rebuilt from failure times (at least)</source>
        <translation>Nicht aufgezeichnet: aus Fehlerzeiten rekonstruiert (mindestens)</translation>
    </message>
    <message>
        <source>Not recorded: from the broker’s history</source>
        <translation>Nicht aufgezeichnet: aus dem Verlauf des Brokers</translation>
    </message>
    <message>
        <source>No data</source>
        <translation>Keine Daten</translation>
    </message>
    <message>
        <source>Total</source>
        <translation>Gesamt</translation>
    </message>
    <message>
        <source>Other or unknown causes</source>
        <translation>Andere oder unbekannte Ursachen</translation>
    </message>
    <message>
        <source>No data: the connection was closed, or the broker did not respond.</source>
        <translation>Keine Daten: Die Verbindung war geschlossen oder der Broker hat nicht geantwortet.</translation>
    </message>
    <message>
        <source>%1 arrived, %2 redriven in %3</source>
        <comment>numbers of messages, and a time such as 5 min</comment>
        <translation>Eingang: %1, Redrive: %2 in %3</translation>
    </message>
    <message>
        <source>%1: began %2</source>
        <translation>%1: Beginn %2</translation>
    </message>
    <message>
        <source>%1, %2 to %3</source>
        <comment>a label and two times</comment>
        <translation>%1, %2 bis %3</translation>
    </message>
    <message>
        <source>Left and Right read values. Hold Shift to select a time range, or Ctrl to pan. Plus and Minus zoom. End returns to the current time.</source>
        <translation>Links und Rechts lesen Werte ab, wählen mit Umschalt einen Zeitraum aus und verschieben mit Strg die Ansicht. Plus und Minus zoomen. Ende springt zur aktuellen Zeit.</translation>
    </message>
    <message>
        <source>Polling failed: %1</source>
        <translation>Abfrage fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Alert when a consumer in %1 is blocked for %2.</source>
        <translation>Alarm, wenn in %1 ein Consumer %2 lang blockiert ist.</translation>
    </message>
    <message>
        <source>Blocked consumer</source>
        <translation>Blockierter Consumer</translation>
    </message>
    <message>
        <source>This rule cannot fire: this broker does not show blocked consumers. Choose another condition.</source>
        <translation>Diese Regel kann nicht auslösen: Dieser Broker zeigt blockierte Consumer nicht an. Wählen Sie eine andere Bedingung.</translation>
    </message>
    <message>
        <source>Not evaluated, because the consumer groups cannot be read. Check the connection’s permissions.</source>
        <translation>Nicht ausgewertet, weil die Consumer-Gruppen nicht gelesen werden können. Prüfen Sie die Berechtigungen der Verbindung.</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 h</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 d</translation>
    </message>
    <message>
        <source>Blocked for %1 in partition %2</source>
        <translation>Seit %1 in Partition %2 blockiert</translation>
    </message>
    <message>
        <source>Show that message</source>
        <translation>Nachricht anzeigen</translation>
    </message>
    <message>
        <source>d MMM</source>
        <comment>a date format</comment>
        <translation>d. MMM</translation>
    </message>
    <message>
        <source>d MMM yyyy</source>
        <comment>a date format</comment>
        <translation>d. MMM yyyy</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>seit %1</translation>
    </message>
    <message>
        <source>New, ended</source>
        <translation>Neu, beendet</translation>
    </message>
    <message>
        <source>New</source>
        <translation>Neu</translation>
    </message>
    <message>
        <source>Came back</source>
        <translation>Wieder da</translation>
    </message>
    <message>
        <source>Ended</source>
        <translation>Beendet</translation>
    </message>
    <message>
        <source>in the last hour</source>
        <translation>in der letzten Stunde</translation>
    </message>
    <message>
        <source>in the last 24 hours</source>
        <translation>in den letzten 24 Stunden</translation>
    </message>
    <message>
        <source>in the last 7 days</source>
        <translation>in den letzten 7 Tagen</translation>
    </message>
    <message>
        <source>since you last looked</source>
        <translation>seit Ihrem letzten Besuch</translation>
    </message>
    <message>
        <source>No new dead letters %1 in the queues that could be checked</source>
        <translation>Keine neuen Dead Letters %1 in den prüfbaren Queues</translation>
    </message>
    <message>
        <source>No new dead letters %1</source>
        <translation>Keine neuen Dead Letters %1</translation>
    </message>
    <message numerus="yes">
        <source>At least %Ln new dead letter(s) %1</source>
        <translation>
            <numerusform>Mindestens %Ln neuer Dead Letter %1</numerusform>
            <numerusform>Mindestens %Ln neue Dead Letters %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln new dead letter(s) %1</source>
        <translation>
            <numerusform>%Ln neuer Dead Letter %1</numerusform>
            <numerusform>%Ln neue Dead Letters %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Nicht verbunden</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Verbinden</translation>
    </message>
    <message>
        <source>Open it to see the error</source>
        <translation>Öffnen, um den Fehler zu sehen</translation>
    </message>
    <message>
        <source>Reconnect</source>
        <translation>Neu verbinden</translation>
    </message>
    <message>
        <source>a fix held (%1)</source>
        <translation>eine Korrektur hat gehalten (%1)</translation>
    </message>
    <message>
        <source>Checking for new dead letters…</source>
        <translation>Suche nach neuen Dead Letters…</translation>
    </message>
    <message>
        <source>No connections yet</source>
        <translation>Noch keine Verbindungen</translation>
    </message>
    <message>
        <source>The change %1 is not known yet</source>
        <translation>Die Änderung %1 ist noch unbekannt</translation>
    </message>
    <message numerus="yes">
        <source>%Ln new cause(s)</source>
        <translation>
            <numerusform>%Ln neue Ursache</numerusform>
            <numerusform>%Ln neue Ursachen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln came back</source>
        <translation>
            <numerusform>%Ln wieder da</numerusform>
            <numerusform>%Ln wieder da</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln blocked consumer group(s)</source>
        <translation>
            <numerusform>%Ln blockierte Consumer-Gruppe</numerusform>
            <numerusform>%Ln blockierte Consumer-Gruppen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln queue(s) not fully checked</source>
        <translation>
            <numerusform>%Ln Queue nicht vollständig geprüft</numerusform>
            <numerusform>%Ln Queues nicht vollständig geprüft</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln connection(s) not checked</source>
        <translation>
            <numerusform>%Ln Verbindung nicht geprüft</numerusform>
            <numerusform>%Ln Verbindungen nicht geprüft</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: last 24 hours</source>
        <translation>%1: letzte 24 Stunden</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>Blockiert</translation>
    </message>
    <message>
        <source>%1, for %2 in partition %3</source>
        <translation>%1, seit %2 in Partition %3</translation>
    </message>
    <message>
        <source>Alert</source>
        <translation>Alarm</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expire(s) within a day, the first in %1</source>
        <translation>
            <numerusform>%Ln läuft in %1 ab</numerusform>
            <numerusform>%Ln laufen binnen eines Tages ab, die erste in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Out of date</source>
        <translation>Veraltet</translation>
    </message>
    <message>
        <source>Open it to see causes: reading counts as a delivery</source>
        <translation>Für Ursachen öffnen: Lesen zählt als Zustellung</translation>
    </message>
    <message>
        <source>The causes could not be read</source>
        <translation>Die Ursachen konnten nicht gelesen werden</translation>
    </message>
    <message>
        <source>If reading is audited or counts as a delivery, this may go unnoticed until you load the messages.</source>
        <translation>Wird das Lesen protokolliert oder als Zustellung gezählt, kann dies unbemerkt bleiben, bis Sie die Nachrichten laden.</translation>
    </message>
    <message>
        <source>Open it to see all causes: only a part was read</source>
        <translation>Für alle Ursachen öffnen: nur ein Teil wurde gelesen</translation>
    </message>
    <message>
        <source>Blocked since %1 in partition %2</source>
        <translation>Seit %1 in Partition %2 blockiert</translation>
    </message>
</context>
<context>
    <name>UrlTr</name>
    <message>
        <source>TLS is assumed. For a server without TLS, use %1://.</source>
        <translation>TLS wird angenommen. Verwenden Sie %1:// für einen Server ohne TLS.</translation>
    </message>
    <message>
        <source>The URL must include a host.</source>
        <translation>Die URL muss einen Host enthalten.</translation>
    </message>
    <message>
        <source>The URL must not contain a query (“?”) or fragment (“#”).</source>
        <translation>Die URL darf keine Query („?“) und kein Fragment („#“) enthalten.</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 oder %2</translation>
    </message>
    <message>
        <source>The URL must start with %1.</source>
        <translation>Die URL muss mit %1 beginnen.</translation>
    </message>
    <message>
        <source>%1:// is not supported.</source>
        <translation>%1:// wird nicht unterstützt.</translation>
    </message>
</context>
<context>
    <name>Verification</name>
    <message>
        <source>Held (estimated)</source>
        <translation>Gehalten (geschätzt)</translation>
    </message>
    <message>
        <source>Held (observed)</source>
        <translation>Gehalten (beobachtet)</translation>
    </message>
    <message>
        <source>Waiting: %1</source>
        <translation>Wartet: %1</translation>
    </message>
    <message>
        <source>Cannot tell: %1</source>
        <translation>Nicht feststellbar: %1</translation>
    </message>
    <message numerus="yes">
        <source>Failed again: %Ln message(s)</source>
        <translation>
            <numerusform>Erneut fehlgeschlagen: %Ln Nachricht</numerusform>
            <numerusform>Erneut fehlgeschlagen: %Ln Nachrichten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Failed again: %Ln message(s) so far</source>
        <translation>
            <numerusform>Erneut fehlgeschlagen: bisher %Ln Nachricht</numerusform>
            <numerusform>Erneut fehlgeschlagen: bisher %Ln Nachrichten</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (%2 s left)</source>
        <translation>%1 (noch %2 s)</translation>
    </message>
    <message>
        <source>not checked yet</source>
        <translation>noch nicht geprüft</translation>
    </message>
    <message>
        <source>the copies may still be in flight in “%1”</source>
        <translation>die Kopien können in „%1“ noch in Verarbeitung sein</translation>
    </message>
    <message>
        <source>the copies may be waiting for a retry in “%1”</source>
        <translation>die Kopien können in „%1“ auf einen neuen Versuch warten</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) to go in “%1”</source>
        <translation>
            <numerusform>noch %Ln Nachricht in „%1“</numerusform>
            <numerusform>noch %Ln Nachrichten in „%1“</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>group “%1” has %Ln message(s) to go in “%2”</source>
        <translation>
            <numerusform>Gruppe „%1“ hat in „%2“ noch %Ln Nachricht vor sich</numerusform>
            <numerusform>Gruppe „%1“ hat in „%2“ noch %Ln Nachrichten vor sich</numerusform>
        </translation>
    </message>
    <message>
        <source>group “%1” has not passed the copies in “%2”</source>
        <translation>Gruppe „%1“ hat die Kopien in „%2“ noch nicht gelesen</translation>
    </message>
    <message numerus="yes">
        <source>“%1” has no consumer, and %Ln message(s) to go</source>
        <translation>
            <numerusform>„%1“ hat keinen Consumer und noch %Ln Nachricht</numerusform>
            <numerusform>„%1“ hat keinen Consumer und noch %Ln Nachrichten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>group “%1” has no members, and %Ln message(s) to go in “%2”</source>
        <translation>
            <numerusform>Gruppe „%1“ hat keine Mitglieder und in „%2“ noch %Ln Nachricht vor sich</numerusform>
            <numerusform>Gruppe „%1“ hat keine Mitglieder und in „%2“ noch %Ln Nachrichten vor sich</numerusform>
        </translation>
    </message>
    <message>
        <source>the broker is not connected</source>
        <translation>der Broker ist nicht verbunden</translation>
    </message>
    <message>
        <source>no check was completed within a week</source>
        <translation>innerhalb einer Woche wurde keine Prüfung abgeschlossen</translation>
    </message>
    <message>
        <source>the broker reports no message counts for “%1”</source>
        <translation>der Broker meldet keine Nachrichtenzahlen für „%1“</translation>
    </message>
    <message>
        <source>no visible consumer group reads “%1”</source>
        <translation>keine sichtbare Consumer-Gruppe liest „%1“</translation>
    </message>
    <message>
        <source>no visible consumer group “%1” reads “%2”</source>
        <translation>keine sichtbare Consumer-Gruppe „%1“ liest „%2“</translation>
    </message>
    <message>
        <source>“%1” may hold failed copies</source>
        <translation>„%1“ kann fehlgeschlagene Kopien enthalten</translation>
    </message>
    <message>
        <source>a consumer has published a copy to “%1” again</source>
        <translation>ein Consumer hat eine Kopie erneut in „%1“ veröffentlicht</translation>
    </message>
    <message>
        <source>a dead letter in “%1” may be one of the copies</source>
        <translation>ein Dead Letter in „%1“ kann eine der Kopien sein</translation>
    </message>
    <message>
        <source>some messages in “%1” are hidden or unreadable</source>
        <translation>manche Nachrichten in „%1“ sind verborgen oder unlesbar</translation>
    </message>
    <message>
        <source>“%1” could not be read</source>
        <translation>„%1“ konnte nicht gelesen werden</translation>
    </message>
    <message>
        <source>it is unknown whether some messages were sent</source>
        <translation>bei manchen Nachrichten ist unbekannt, ob sie gesendet wurden</translation>
    </message>
    <message>
        <source>the broker did not report the ID of every copy</source>
        <translation>der Broker hat nicht für jede Kopie eine ID gemeldet</translation>
    </message>
    <message>
        <source>the broker has restarted, which loses transient messages</source>
        <translation>der Broker wurde neu gestartet, wobei transiente Nachrichten verloren gehen</translation>
    </message>
    <message>
        <source>a purge, a server-side redrive or retention may have removed a repeat failure</source>
        <translation>ein Leeren, ein serverseitiger Redrive oder die Aufbewahrungsfrist kann einen erneuten Fehlschlag entfernt haben</translation>
    </message>
    <message>
        <source>a repeat failure may have gone unseen</source>
        <translation>ein erneuter Fehlschlag kann unbemerkt geblieben sein</translation>
    </message>
    <message>
        <source>no DLQ of “%1” is known to keep a message that fails</source>
        <translation>für „%1“ ist keine DLQ bekannt, die eine fehlgeschlagene Nachricht behält</translation>
    </message>
    <message>
        <source>Start the consumer.</source>
        <translation>Starten Sie den Consumer.</translation>
    </message>
    <message>
        <source>Reading it has side effects. Choose Check now, or use the verify command.</source>
        <translation>Das Lesen hat Nebeneffekte. Wählen Sie „Jetzt prüfen“, oder verwenden Sie den Befehl verify.</translation>
    </message>
    <message>
        <source>Checks resume when it is reachable.</source>
        <translation>Die Prüfung wird fortgesetzt, sobald er erreichbar ist.</translation>
    </message>
    <message>
        <source>Check that the queue exists and that this user may see its statistics.</source>
        <translation>Prüfen Sie, ob die Queue existiert und dieser Benutzer ihre Statistik sehen darf.</translation>
    </message>
    <message>
        <source>Start the consumer, or let this user describe its group. Kafka share groups cannot be seen.</source>
        <translation>Starten Sie den Consumer, oder geben Sie diesem Benutzer Describe auf seine Gruppe. Share Groups von Kafka sind nicht sichtbar.</translation>
    </message>
    <message>
        <source>Mark it as a DLQ so that it is searched, or mark it as live.</source>
        <translation>Markieren Sie sie als DLQ, damit sie durchsucht wird, oder als Live-Queue.</translation>
    </message>
    <message>
        <source>Have the consumer keep the headers of a message that it dead-letters.</source>
        <translation>Lassen Sie den Consumer die Header einer Nachricht behalten, die er in die DLQ schreibt.</translation>
    </message>
    <message>
        <source>Check the connection and this user&apos;s permissions.</source>
        <translation>Prüfen Sie die Verbindung und die Berechtigungen dieses Benutzers.</translation>
    </message>
    <message>
        <source>Resolve the unfinished actions.</source>
        <translation>Klären Sie die offenen Aktionen.</translation>
    </message>
    <message>
        <source>Check the consumer&apos;s log.</source>
        <translation>Prüfen Sie das Log des Consumers.</translation>
    </message>
    <message>
        <source>It needs a DLQ that is not full and has no consumer. If you marked its DLQ, set this queue as the default destination.</source>
        <translation>Sie braucht eine DLQ, die nicht voll ist und keinen Consumer hat. Haben Sie ihre DLQ markiert, legen Sie diese Queue als Standardziel fest.</translation>
    </message>
    <message>
        <source>“%1” has no consumer</source>
        <translation>„%1“ hat keinen Consumer</translation>
    </message>
    <message>
        <source>group “%1” has no members</source>
        <translation>Gruppe „%1“ hat keine Mitglieder</translation>
    </message>
    <message>
        <source>Start the consumer, or delete the group if it is unused.</source>
        <translation>Starten Sie den Consumer, oder löschen Sie die Gruppe, falls sie nicht verwendet wird.</translation>
    </message>
    <message>
        <source>Check again when no other client holds them. A FIFO queue shows only ten messages of each group.</source>
        <translation>Prüfen Sie erneut, wenn kein anderer Client sie hält. Eine FIFO-Queue zeigt nur zehn Nachrichten je Gruppe.</translation>
    </message>
    <message>
        <source>%1 (%2 min left)</source>
        <translation>%1 (noch %2 min)</translation>
    </message>
    <message>
        <source>the copies have left “%1”, but not all were counted as consumed</source>
        <translation>die Kopien haben „%1“ verlassen, aber nicht alle wurden als verarbeitet gezählt</translation>
    </message>
    <message>
        <source>group “%1” has moved past the copies in “%2”, but may not have received them all</source>
        <translation>Gruppe „%1“ ist in „%2“ an den Kopien vorbei, hat aber möglicherweise nicht alle erhalten</translation>
    </message>
    <message>
        <source>the broker does not report how many messages were consumed from “%1”</source>
        <translation>der Broker meldet nicht, wie viele Nachrichten aus „%1“ verarbeitet wurden</translation>
    </message>
    <message>
        <source>the copies have left their queue, but “%1” has not been read since</source>
        <translation>die Kopien haben ihre Queue verlassen, aber „%1“ wurde seitdem nicht gelesen</translation>
    </message>
    <message>
        <source>Its delay is long or unknown. Set the destination&apos;s retry time, or mark it as live if it holds no retries.</source>
        <translation>Ihre Verzögerung ist lang oder unbekannt. Legen Sie die Wiederholungszeit des Ziels fest, oder markieren Sie sie als Live-Queue, wenn sie keine Wiederholungen enthält.</translation>
    </message>
    <message>
        <source>They may have expired, or been purged or skipped. Check the consumer&apos;s log; the trash has the originals.</source>
        <translation>Sie können abgelaufen, gelöscht oder übersprungen worden sein. Prüfen Sie das Log des Consumers; die Originale liegen im Papierkorb.</translation>
    </message>
    <message>
        <source>Check again when no other client or open transaction holds them.</source>
        <translation>Prüfen Sie erneut, wenn kein anderer Client und keine offene Transaktion sie mehr hält.</translation>
    </message>
    <message>
        <source>If its consumer gives up sooner, set the queue&apos;s retry time.</source>
        <translation>Wenn ihr Consumer früher aufgibt, legen Sie die Wiederholungszeit der Queue fest.</translation>
    </message>
</context>
<context>
    <name>decoders</name>
    <message>
        <source>Type: %1.</source>
        <translation>Typ: %1.</translation>
    </message>
    <message>
        <source>Avro single object</source>
        <translation>Avro Single Object</translation>
    </message>
    <message>
        <source>Confluent framing</source>
        <translation>Confluent-Framing</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <comment>gzip in base64</comment>
        <translation>%1 in %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>gzip: File name in it: order.json.</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>File name: %1.</source>
        <translation>Dateiname: %1.</translation>
    </message>
    <message>
        <source>Comment: %1</source>
        <translation>Kommentar: %1</translation>
    </message>
    <message>
        <source>Modified: %1.</source>
        <translation>Geändert: %1.</translation>
    </message>
    <message>
        <source>Concatenated parts: %1.</source>
        <translation>Verkettete Teile: %1.</translation>
    </message>
    <message>
        <source>Declared size: %1.</source>
        <translation>Angegebene Größe: %1.</translation>
    </message>
    <message>
        <source>Requires dictionary %1.</source>
        <translation>Erfordert Wörterbuch %1.</translation>
    </message>
    <message>
        <source>Schema ID: %1.</source>
        <translation>Schema-ID: %1.</translation>
    </message>
    <message>
        <source>Schema fingerprint: %1.</source>
        <translation>Schema-Fingerabdruck: %1.</translation>
    </message>
    <message>
        <source>Declared signature algorithm: %1.</source>
        <translation>Angegebener Signaturalgorithmus: %1.</translation>
    </message>
    <message>
        <source>No signature.</source>
        <translation>Keine Signatur.</translation>
    </message>
    <message>
        <source>Signature size: %1 B.</source>
        <translation>Signaturgröße: %1 B.</translation>
    </message>
    <message>
        <source>“+” was decoded as a space.</source>
        <translation>„+“ wurde als Leerzeichen dekodiert.</translation>
    </message>
    <message>
        <source>Framed format.</source>
        <translation>Frame-Format.</translation>
    </message>
    <message>
        <source>The signature was not verified. The header and claims are shown as received.</source>
        <translation>Die Signatur wurde nicht geprüft. Header und Claims werden wie empfangen angezeigt.</translation>
    </message>
    <message>
        <source>Field numbers and wire types are exact. Without a schema, strings and nested messages are guessed.</source>
        <translation>Feldnummern und Wire-Typen sind exakt. Zeichenketten und verschachtelte Nachrichten werden ohne Schema geraten.</translation>
    </message>
    <message>
        <source>Showing the bytes after the header. To read them, decode with a schema file.</source>
        <translation>Angezeigt werden die Bytes nach dem Header. Dekodieren Sie sie mit einer Schemadatei, um sie zu lesen.</translation>
    </message>
    <message>
        <source>URL encoding</source>
        <translation>URL-Kodierung</translation>
    </message>
    <message>
        <source>XML (formatted)</source>
        <translation>XML (formatiert)</translation>
    </message>
    <message>
        <source>JSON string</source>
        <translation>JSON-String</translation>
    </message>
    <message>
        <source>Read-only: the %1 data was only partly decoded.</source>
        <translation>Schreibgeschützt: Die Daten (%1) wurden nur teilweise dekodiert.</translation>
    </message>
    <message>
        <source>Read-only: %1 cannot be re-encoded exactly. Remove the decoder to edit.</source>
        <translation>Schreibgeschützt: %1 lässt sich nicht exakt neu kodieren. Entfernen Sie zum Bearbeiten den Decoder.</translation>
    </message>
    <message>
        <source>The compressed bytes (%1) will differ. Apart from your changes, the content stays the same.</source>
        <translation>Die komprimierten Bytes (%1) werden abweichen. Der Inhalt bleibt bis auf Ihre Änderungen gleich.</translation>
    </message>
    <message>
        <source>The data is not in %1 format.</source>
        <translation>Die Daten liegen nicht im Format %1 vor.</translation>
    </message>
    <message>
        <source>The %1 data is truncated at byte %2.</source>
        <translation>Die Daten (%1) brechen bei Byte %2 ab.</translation>
    </message>
    <message>
        <source>Invalid %1 data: unexpected character at byte %2.</source>
        <translation>Ungültige Daten (%1): unerwartetes Zeichen bei Byte %2.</translation>
    </message>
    <message>
        <source>Corrupt %1 data: checksum or length mismatch at byte %2.</source>
        <translation>Beschädigte Daten (%1): Prüfsumme oder Länge bei Byte %2 stimmt nicht.</translation>
    </message>
    <message>
        <source>Malformed %1 data at byte %2.</source>
        <translation>Fehlerhafte Daten (%1) bei Byte %2.</translation>
    </message>
    <message>
        <source>Unexpected bytes after the end of the %1 data, at byte %2.</source>
        <translation>Unerwartete Bytes nach dem Ende der Daten (%1), bei Byte %2.</translation>
    </message>
    <message>
        <source>The %1 data is nested more than %2 levels deep at byte %3.</source>
        <translation>Die Daten (%1) sind bei Byte %3 tiefer als %2 Ebenen verschachtelt.</translation>
    </message>
    <message>
        <source>The limit of %1 decoders has been reached.</source>
        <translation>Das Limit von %1 Decodern ist erreicht.</translation>
    </message>
    <message>
        <source>The decoded layers would exceed %1 in total.</source>
        <translation>Die dekodierten Ebenen würden zusammen %1 überschreiten.</translation>
    </message>
    <message>
        <source>The data was compressed with an external dictionary.</source>
        <translation>Die Daten wurden mit einem externen Wörterbuch komprimiert.</translation>
    </message>
    <message>
        <source>%1 cannot be decoded without a schema.</source>
        <translation>%1 lässt sich ohne Schema nicht dekodieren.</translation>
    </message>
    <message>
        <source>The schema is invalid or uses an undefined name at byte %1.</source>
        <translation>Das Schema ist bei Byte %1 ungültig oder verwendet einen undefinierten Namen.</translation>
    </message>
    <message>
        <source>The data was not written with the selected schema.</source>
        <translation>Die Daten wurden nicht mit dem gewählten Schema geschrieben.</translation>
    </message>
    <message>
        <source>Cannot encode as %1: invalid JSON at byte %2 of the edited text.</source>
        <translation>Kodieren als %1 nicht möglich: ungültiges JSON bei Byte %2 des bearbeiteten Texts.</translation>
    </message>
    <message>
        <source>Cannot encode as %1: unsupported value at byte %2 of the edited text.</source>
        <translation>Kodieren als %1 nicht möglich: nicht unterstützter Wert bei Byte %2 des bearbeiteten Texts.</translation>
    </message>
    <message>
        <source>Data decoded from %1 cannot be re-encoded.</source>
        <translation>Aus %1 dekodierte Daten lassen sich nicht neu kodieren.</translation>
    </message>
    <message>
        <source>Cannot encode as %1: error at byte %2 of the edited text.</source>
        <translation>Kodieren als %1 nicht möglich: Fehler bei Byte %2 des bearbeiteten Texts.</translation>
    </message>
    <message>
        <source>message envelope</source>
        <translation>Nachrichtenumschlag</translation>
    </message>
    <message>
        <source>Format: %1.</source>
        <translation>Format: %1.</translation>
    </message>
    <message>
        <source>Unedited fields will be encoded in different bytes. Their values stay the same.</source>
        <translation>Nicht bearbeitete Felder werden in anderen Bytes kodiert. Ihre Werte bleiben gleich.</translation>
    </message>
    <message>
        <source>Compression: %1.</source>
        <translation>Komprimierung: %1.</translation>
    </message>
    <message>
        <source>Avro container</source>
        <translation>Avro-Container</translation>
    </message>
    <message>
        <source>The Avro codec “%1” is not supported. Supported codecs: null, deflate, snappy, zstandard.</source>
        <translation>Der Avro-Codec „%1“ wird nicht unterstützt. Unterstützte Codecs: null, deflate, snappy, zstandard.</translation>
    </message>
    <message>
        <source>The schema is invalid or not supported.</source>
        <translation>Das Schema ist ungültig oder wird nicht unterstützt.</translation>
    </message>
    <message>
        <source>schema file</source>
        <translation>Schemadatei</translation>
    </message>
    <message>
        <source>decryption</source>
        <translation>Entschlüsselung</translation>
    </message>
    <message>
        <source>codec</source>
        <translation>Codec</translation>
    </message>
    <message>
        <source>No key decrypts %1.</source>
        <translation>Kein Schlüssel entschlüsselt %1.</translation>
    </message>
</context>
<context>
    <name>dlo::AboutDialog</name>
    <message>
        <source>About Dead Letter Office</source>
        <translation>Über Dead Letter Office</translation>
    </message>
    <message>
        <source>Inspect, repair and redrive messages in dead-letter queues.

Copyright: the Dead Letter Office authors. Free software under the GNU General Public License, version 3 or later. It comes with no warranty.</source>
        <translation>Nachrichten in Dead-Letter-Queues untersuchen, korrigieren und erneut zustellen.

Copyright: die Autoren von Dead Letter Office. Freie Software unter der GNU General Public License, Version 3 oder neuer. Ohne jede Gewährleistung.</translation>
    </message>
    <message>
        <source>Built on Qt %1 (LGPL 3; Qt Charts: GPL 3), KDE Frameworks 6 Syntax Highlighting (MIT), QCoro (MIT), QtKeychain (BSD 3-clause), jsoncons (Boost), OpenSSL (Apache 2.0), zlib (zlib), Zstandard, LZ4 and Snappy (BSD), and SQLite (public domain).</source>
        <translation>Basiert auf Qt %1 (LGPL 3; Qt Charts: GPL 3), KDE Frameworks 6 Syntax Highlighting (MIT), QCoro (MIT), QtKeychain (BSD 3-Clause), jsoncons (Boost), OpenSSL (Apache 2.0), zlib (zlib), Zstandard, LZ4 und Snappy (BSD) sowie SQLite (gemeinfrei).</translation>
    </message>
</context>
<context>
    <name>dlo::AcknowledgeDialog</name>
    <message>
        <source>&amp;Acknowledge</source>
        <translation>&amp;Bestätigen</translation>
    </message>
    <message>
        <source>Acknowledge alert</source>
        <translation>Alarm bestätigen</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %Ln other alert(s)</source>
        <translation>
            <numerusform>%1 und %Ln weiterer Alarm</numerusform>
            <numerusform>%1 und %Ln weitere Alarme</numerusform>
        </translation>
    </message>
    <message>
        <source>What is known and who is handling it</source>
        <translation>Was bekannt ist und wer sich darum kümmert</translation>
    </message>
    <message>
        <source>&amp;Note (optional)</source>
        <translation>&amp;Notiz (optional)</translation>
    </message>
    <message>
        <source>The note is saved with the alert under your name. This alert will not notify you again while it is firing.</source>
        <translation>Die Notiz wird unter Ihrem Namen beim Alarm gespeichert. Solange er aktiv ist, werden Sie nicht erneut benachrichtigt.</translation>
    </message>
</context>
<context>
    <name>dlo::ActivityModel</name>
    <message>
        <source>Method</source>
        <translation>Methode</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Sent (bytes)</source>
        <translation>Gesendet (Bytes)</translation>
    </message>
    <message>
        <source>Received (bytes)</source>
        <translation>Empfangen (Bytes)</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>Anzahl</translation>
    </message>
    <message>
        <source>Duration (ms)</source>
        <translation>Dauer (ms)</translation>
    </message>
    <message>
        <source>Time (%1)</source>
        <translation>Zeit (%1)</translation>
    </message>
</context>
<context>
    <name>dlo::ActivityPane</name>
    <message>
        <source>Clear</source>
        <translation>Leeren</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Clear the activity log</source>
        <translation>Aktivitätsprotokoll leeren</translation>
    </message>
    <message>
        <source>Copy the selected request and response as text</source>
        <translation>Ausgewählte Anfrage und Antwort als Text kopieren</translation>
    </message>
    <message>
        <source>Requests and responses</source>
        <translation>Anfragen und Antworten</translation>
    </message>
    <message>
        <source>Request and response details</source>
        <translation>Details zu Anfrage und Antwort</translation>
    </message>
    <message>
        <source>Select a row to see its request and response.</source>
        <translation>Wählen Sie eine Zeile, um Anfrage und Antwort zu sehen.</translation>
    </message>
    <message>
        <source>Open a connection to see its requests and responses.</source>
        <translation>Öffnen Sie eine Verbindung, um Anfragen und Antworten zu sehen.</translation>
    </message>
    <message>
        <source>… (%1 total)</source>
        <translation>… (insgesamt %1)</translation>
    </message>
    <message>
        <source>Request:</source>
        <translation>Anfrage:</translation>
    </message>
    <message>
        <source>Response %1:</source>
        <translation>Antwort %1:</translation>
    </message>
    <message>
        <source>No HTTP requests yet. AMQP and Kafka traffic is not listed.</source>
        <translation>Noch keine HTTP-Anfragen. AMQP- und Kafka-Verkehr wird nicht aufgeführt.</translation>
    </message>
</context>
<context>
    <name>dlo::AddQueueDialog</name>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Hinzufügen</translation>
    </message>
    <message>
        <source>Add queue</source>
        <translation>Queue hinzufügen</translation>
    </message>
    <message>
        <source>Name, ID, URL or ARN</source>
        <translation>Name, ID, URL oder ARN</translation>
    </message>
    <message>
        <source>&amp;Queue:</source>
        <translation>&amp;Queue:</translation>
    </message>
    <message>
        <source>Adds an existing queue to this connection. Nothing changes on the broker.</source>
        <translation>Fügt dieser Verbindung eine vorhandene Queue hinzu. Auf dem Broker ändert sich nichts.</translation>
    </message>
</context>
<context>
    <name>dlo::AdvancedForm</name>
    <message>
        <source>Send &amp;to a different queue</source>
        <translation>An eine an&amp;dere Queue senden</translation>
    </message>
    <message>
        <source>&amp;Queue:</source>
        <translation>&amp;Queue:</translation>
    </message>
    <message>
        <source>FIFO group:</source>
        <translation>FIFO-Gruppe:</translation>
    </message>
    <message>
        <source>Part&amp;ition:</source>
        <translation>Part&amp;ition:</translation>
    </message>
    <message>
        <source>Same as the original</source>
        <translation>Wie im Original</translation>
    </message>
    <message>
        <source>to %1</source>
        <comment>a destination queue</comment>
        <translation>an %1</translation>
    </message>
    <message>
        <source>starts %1 %2</source>
        <comment>time and zone</comment>
        <translation>Start %1 %2</translation>
    </message>
    <message>
        <source>Enter a queue name.</source>
        <translation>Geben Sie einen Queue-Namen ein.</translation>
    </message>
    <message>
        <source>Original in the source topic, otherwise by key</source>
        <translation>Im Quell-Topic wie das Original, sonst nach Schlüssel</translation>
    </message>
    <message>
        <source>Stop a queue at its first failure</source>
        <translation>Queue beim ersten Fehler anhalten</translation>
    </message>
    <message>
        <source>Stop a FIFO group at its first failure</source>
        <translation>FIFO-Gruppe beim ersten Fehler anhalten</translation>
    </message>
</context>
<context>
    <name>dlo::AlertRuleForm</name>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Alter</translation>
    </message>
    <message>
        <source>&amp;Connection</source>
        <translation>&amp;Verbindung</translation>
    </message>
    <message>
        <source>to</source>
        <comment>from one time to another</comment>
        <translation>bis</translation>
    </message>
    <message>
        <source>Any queue</source>
        <translation>Beliebige Queue</translation>
    </message>
    <message>
        <source>Consumer group</source>
        <translation>Consumer-Gruppe</translation>
    </message>
    <message>
        <source>Entire queue</source>
        <translation>Gesamte Queue</translation>
    </message>
    <message>
        <source>Threshold</source>
        <translation>Schwellenwert</translation>
    </message>
    <message>
        <source>Recover&amp;y threshold</source>
        <translation>B&amp;ehoben bei höchstens</translation>
    </message>
    <message>
        <source>Recovery threshold</source>
        <translation>Behoben bei höchstens</translation>
    </message>
    <message>
        <source>For at least</source>
        <translation>Mindestdauer</translation>
    </message>
    <message>
        <source>Cooldown</source>
        <translation>Sperrzeit</translation>
    </message>
    <message>
        <source>Des&amp;ktop notification</source>
        <translation>Des&amp;ktop-Benachrichtigung</translation>
    </message>
    <message>
        <source>&amp;Run a program</source>
        <translation>Programm a&amp;usführen</translation>
    </message>
    <message>
        <source>Na&amp;me</source>
        <translation>Na&amp;me</translation>
    </message>
    <message>
        <source>DLQ depth exceeds threshold</source>
        <translation>DLQ-Tiefe über Schwellenwert</translation>
    </message>
    <message>
        <source>Arrivals per minute exceed threshold</source>
        <translation>Zugänge pro Minute über Schwellenwert</translation>
    </message>
    <message>
        <source>New failure cause appears</source>
        <translation>Neue Fehlerursache tritt auf</translation>
    </message>
    <message>
        <source>Age of oldest message exceeds threshold</source>
        <translation>Alter der ältesten Nachricht über Schwellenwert</translation>
    </message>
    <message>
        <source>Message redriven from here fails again</source>
        <translation>Nachricht schlägt nach Redrive von hier erneut fehl</translation>
    </message>
    <message>
        <source>Con&amp;dition</source>
        <translation>&amp;Bedingung</translation>
    </message>
    <message>
        <source>T&amp;hreshold</source>
        <translation>S&amp;chwellenwert</translation>
    </message>
    <message>
        <source>Qu&amp;eue</source>
        <translation>&amp;Queue</translation>
    </message>
    <message>
        <source>Consumer &amp;group</source>
        <translation>Consumer-&amp;Gruppe</translation>
    </message>
    <message>
        <source>How long the condition must hold before the alert fires. Unmonitored time does not count.</source>
        <translation>So lange muss die Bedingung gelten, bis der Alarm auslöst. Zeit ohne Überwachung zählt nicht.</translation>
    </message>
    <message>
        <source>&amp;For at least</source>
        <translation>Min&amp;destdauer</translation>
    </message>
    <message>
        <source>How long after recovery this rule stays silent for the same queue</source>
        <translation>So lange bleibt diese Regel nach einem behobenen Alarm für dieselbe Queue stumm</translation>
    </message>
    <message>
        <source>Coo&amp;ldown</source>
        <translation>Sperr&amp;zeit</translation>
    </message>
    <message>
        <source>During quiet hours, alerts are only listed. Those still firing afterwards notify you then.</source>
        <translation>In der Ruhezeit werden Alarme nur aufgelistet. Sind sie danach noch aktiv, folgt die Benachrichtigung.</translation>
    </message>
    <message>
        <source>Start of quiet hours</source>
        <translation>Beginn der Ruhezeit</translation>
    </message>
    <message>
        <source>End of quiet hours</source>
        <translation>Ende der Ruhezeit</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>Aktionen</translation>
    </message>
    <message>
        <source>&amp;Program</source>
        <translation>&amp;Programm</translation>
    </message>
    <message>
        <source>One argument per line, for example queue={queue}</source>
        <translation>Ein Argument pro Zeile, z. B. queue={queue}</translation>
    </message>
    <message>
        <source>Placeholders: {queue}, {group}, {connection}, {rule}, {value} and {limit}. No shell is used: each line is passed literally as one argument.</source>
        <translation>Platzhalter: {queue}, {group}, {connection}, {rule}, {value} und {limit}. Es wird keine Shell verwendet: Jede Zeile wird wörtlich als ein Argument übergeben.</translation>
    </message>
    <message>
        <source>&amp;Arguments</source>
        <translation>&amp;Argumente</translation>
    </message>
    <message>
        <source>All connections</source>
        <translation>Alle Verbindungen</translation>
    </message>
    <message>
        <source>(removed connection)</source>
        <translation>(entfernte Verbindung)</translation>
    </message>
    <message>
        <source>&amp;Quiet hours (local time)</source>
        <translation>Ru&amp;hezeit (Ortszeit)</translation>
    </message>
    <message>
        <source>Run all of these actions</source>
        <translation>Alle diese Aktionen ausführen</translation>
    </message>
    <message>
        <source>Desktop notification only</source>
        <translation>Nur Desktop-Benachrichtigung</translation>
    </message>
    <message>
        <source>No alert</source>
        <translation>Kein Alarm</translation>
    </message>
    <message>
        <source>What happens when the broker cannot be reached or signed in to for %1</source>
        <translation>Was geschieht, wenn der Broker %1 lang nicht erreichbar ist oder die Anmeldung scheitert</translation>
    </message>
    <message>
        <source>&amp;Broker unreachable</source>
        <translation>B&amp;roker-Ausfall</translation>
    </message>
    <message>
        <source>Age is measured from the failure time, or from the send time if the message has no failure time.</source>
        <translation>Das Alter zählt ab dem Fehlerzeitpunkt oder, wenn die Nachricht keinen hat, ab dem Sendezeitpunkt.</translation>
    </message>
    <message>
        <source>Recover only at a lower value, so that a value that fluctuates around the threshold raises only one alert</source>
        <translation>Erst bei einem niedrigeren Wert als behoben werten, damit ein um den Schwellenwert schwankender Wert nur einen Alarm auslöst</translation>
    </message>
    <message>
        <source>Consumer group is blocked</source>
        <translation>Consumer-Gruppe ist blockiert</translation>
    </message>
    <message>
        <source>Any group</source>
        <translation>Jede Gruppe</translation>
    </message>
</context>
<context>
    <name>dlo::AlertRuleStore</name>
    <message>
        <source>Expected a “version” number.</source>
        <translation>Erwartet wird eine Zahl als „version“.</translation>
    </message>
    <message>
        <source>This rule has a missing or invalid value.</source>
        <translation>In dieser Regel fehlt ein Wert, oder er ist ungültig.</translation>
    </message>
    <message>
        <source>An earlier rule has the same “id”.</source>
        <translation>Eine frühere Regel hat dieselbe „id“.</translation>
    </message>
    <message>
        <source>There are more than %1 rules.</source>
        <translation>Es gibt mehr als %1 Regeln.</translation>
    </message>
</context>
<context>
    <name>dlo::AlertRulesDialog</name>
    <message>
        <source>&amp;New rule</source>
        <translation>&amp;Neue Regel</translation>
    </message>
    <message>
        <source>Remo&amp;ve</source>
        <translation>Ent&amp;fernen</translation>
    </message>
    <message>
        <source>Add &amp;suggested rules</source>
        <translation>V&amp;orgeschlagene Regeln hinzufügen</translation>
    </message>
    <message>
        <source>Alert rules</source>
        <translation>Alarmregeln</translation>
    </message>
    <message>
        <source>&amp;Test rule</source>
        <translation>Regel &amp;testen</translation>
    </message>
    <message>
        <source>No rules yet, so no alerts will fire. Create a rule or add the suggested ones: more than 100 dead letters in a queue for two minutes, a new failure cause, and a redriven message that fails again.</source>
        <translation>Noch keine Regeln, daher keine Alarme. Legen Sie eine Regel an oder fügen Sie die vorgeschlagenen hinzu: zwei Minuten lang mehr als 100 Dead Letters in einer Queue, eine neue Fehlerursache und eine nach dem Redrive erneut fehlgeschlagene Nachricht.</translation>
    </message>
    <message>
        <source>Trigger the rule&apos;s notification, program and webhook, marked as a test</source>
        <translation>Benachrichtigung, Programm und Webhook der Regel auslösen, als Test gekennzeichnet</translation>
    </message>
    <message>
        <source>(unnamed)</source>
        <translation>(unbenannt)</translation>
    </message>
    <message>
        <source>Correct the rules marked ⚠ before saving</source>
        <translation>Korrigieren Sie vor dem Speichern die mit ⚠ markierten Regeln</translation>
    </message>
    <message>
        <source>This rule has no actions. Its alerts are only listed.</source>
        <translation>Diese Regel hat keine Aktionen. Ihre Alarme werden nur aufgelistet.</translation>
    </message>
    <message>
        <source>Test alert triggered.</source>
        <translation>Testalarm ausgelöst.</translation>
    </message>
    <message>
        <source>Test succeeded.</source>
        <translation>Test erfolgreich.</translation>
    </message>
    <message>
        <source>(cannot fire) %1</source>
        <comment>name of a rule</comment>
        <translation>(wirkungslos) %1</translation>
    </message>
    <message>
        <source>The server responded with status %1.</source>
        <translation>Der Server hat mit Status %1 geantwortet.</translation>
    </message>
    <message>
        <source>The desktop notification could not be shown: there is no tray or notification service.</source>
        <translation>Die Desktop-Benachrichtigung konnte nicht angezeigt werden: Es gibt weder einen Infobereich noch einen Benachrichtigungsdienst.</translation>
    </message>
    <message>
        <source>Alerts still appear in this window. A command or a webhook can notify you instead.</source>
        <translation>Alarme erscheinen weiterhin in diesem Fenster. Stattdessen kann ein Befehl oder ein Webhook Sie benachrichtigen.</translation>
    </message>
    <message>
        <source>(limited) %1</source>
        <comment>name of a rule</comment>
        <translation>(eingeschränkt) %1</translation>
    </message>
</context>
<context>
    <name>dlo::AlertTray</name>
    <message>
        <source>Dead Letter Office</source>
        <translation>Dead Letter Office</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Dead letters: %1</source>
        <translation>Dead Letters: %1</translation>
    </message>
    <message>
        <source>%1 – %2</source>
        <comment>rule and queue, what was seen</comment>
        <translation>%1 – %2</translation>
    </message>
    <message>
        <source>No data yet.</source>
        <translation>Noch keine Daten.</translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more alert(s)</source>
        <translation>
            <numerusform>und %Ln weiterer Alarm</numerusform>
            <numerusform>und %Ln weitere Alarme</numerusform>
        </translation>
    </message>
    <message>
        <source>Not monitored: %1</source>
        <comment>names of connections</comment>
        <translation>Nicht überwacht: %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln alert(s)</source>
        <translation>
            <numerusform>%Ln Alarm</numerusform>
            <numerusform>%Ln Alarme</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::AlertsController</name>
    <message>
        <source>Select a queue or consumer group first.</source>
        <translation>Wählen Sie zuerst eine Queue oder Consumer-Gruppe.</translation>
    </message>
</context>
<context>
    <name>dlo::AlertsModel</name>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>Regel</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Time (%1)</source>
        <translation>Zeit (%1)</translation>
    </message>
</context>
<context>
    <name>dlo::AlertsPane</name>
    <message>
        <source>Another window monitors one of these connections. Its new alerts are listed there.</source>
        <translation>Ein anderes Fenster überwacht eine dieser Verbindungen. Ihre neuen Alarme stehen dort.</translation>
    </message>
    <message>
        <source>&amp;Acknowledge…</source>
        <translation>Be&amp;stätigen…</translation>
    </message>
    <message>
        <source>Show in &amp;chart</source>
        <translation>Im Dia&amp;gramm anzeigen</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>Acknowledge with an optional note (Enter)</source>
        <translation>Mit optionaler Notiz bestätigen (Eingabe)</translation>
    </message>
    <message>
        <source>Show messa&amp;ges</source>
        <translation>Nachr&amp;ichten anzeigen</translation>
    </message>
    <message>
        <source>Show this queue&apos;s dead letters</source>
        <translation>Dead Letters dieser Queue anzeigen</translation>
    </message>
    <message>
        <source>Show this queue&apos;s DLQ depth over time</source>
        <translation>Verlauf der DLQ-Tiefe dieser Queue anzeigen</translation>
    </message>
    <message>
        <source>Alert r&amp;ules…</source>
        <translation>A&amp;larmregeln…</translation>
    </message>
    <message>
        <source>Configure alert conditions and actions</source>
        <translation>Bedingungen und Aktionen für Alarme festlegen</translation>
    </message>
    <message>
        <source>No alerts. Rules can alert you to a high DLQ depth, a new failure cause or a redriven message that fails again.</source>
        <translation>Keine Alarme. Regeln können eine hohe DLQ-Tiefe, eine neue Fehlerursache oder eine nach dem Redrive erneut fehlgeschlagene Nachricht melden.</translation>
    </message>
</context>
<context>
    <name>dlo::Application</name>
    <message>
        <source>Practice</source>
        <translation>Übungsmodus</translation>
    </message>
</context>
<context>
    <name>dlo::AutoRefreshController</name>
    <message>
        <source>No connection is open.</source>
        <translation>Keine Verbindung geöffnet.</translation>
    </message>
    <message>
        <source>On this broker, each refresh counts as a delivery of every message.</source>
        <translation>Bei diesem Broker zählt jedes Aktualisieren als Zustellung jeder Nachricht.</translation>
    </message>
</context>
<context>
    <name>dlo::Banner</name>
    <message>
        <source>Dismiss</source>
        <translation>Ausblenden</translation>
    </message>
</context>
<context>
    <name>dlo::BlockedCell</name>
    <message numerus="yes">
        <source>%1 and %n more</source>
        <translation>
            <numerusform>%1, dazu %n weitere</numerusform>
            <numerusform>%1, dazu %n weitere</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::BlockingMessageDialog</name>
    <message>
        <source>The group has moved past that message.</source>
        <translation>Die Gruppe ist inzwischen über diese Nachricht hinaus.</translation>
    </message>
    <message>
        <source>The partition grew too fast to find that message.</source>
        <translation>Die Partition ist zu schnell gewachsen, um diese Nachricht zu finden.</translation>
    </message>
    <message>
        <source>The broker no longer lists that message.</source>
        <translation>Der Broker listet diese Nachricht nicht mehr auf.</translation>
    </message>
    <message>
        <source>Search the consumer’s log for this partition.</source>
        <translation>Suchen Sie im Log des Consumers nach dieser Partition.</translation>
    </message>
    <message>
        <source>offset %1</source>
        <translation>Offset %1</translation>
    </message>
    <message>
        <source>sent %1</source>
        <translation>gesendet %1</translation>
    </message>
    <message>
        <source>%L1 waiting behind it</source>
        <translation>%L1 dahinter wartend</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>Blocking message</source>
        <translation>Blockierende Nachricht</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>Partition %1</source>
        <translation>Partition %1</translation>
    </message>
    <message>
        <source>These headers are read-only.</source>
        <translation>Diese Header sind schreibgeschützt.</translation>
    </message>
    <message>
        <source>&amp;Payload</source>
        <translation>&amp;Payload</translation>
    </message>
    <message>
        <source>&amp;Headers</source>
        <translation>&amp;Header</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Wird geladen…</translation>
    </message>
    <message>
        <source>No later message is waiting.</source>
        <translation>Dahinter wartet keine weitere Nachricht.</translation>
    </message>
    <message>
        <source>Message 1 is the first that the group has not acknowledged. A consumer that reads in batches may be failing on a later one.</source>
        <translation>Nachricht 1 ist die erste, die die Gruppe nicht bestätigt hat. Ein Consumer, der in Batches liest, scheitert möglicherweise an einer späteren.</translation>
    </message>
    <message>
        <source>Pre&amp;vious message</source>
        <translation>&amp;Vorherige Nachricht</translation>
    </message>
    <message>
        <source>&amp;Next message</source>
        <translation>&amp;Nächste Nachricht</translation>
    </message>
    <message>
        <source>Message %L1</source>
        <translation>Nachricht %L1</translation>
    </message>
</context>
<context>
    <name>dlo::BrokerOptions</name>
    <message>
        <source>Rebind to the account of the next login</source>
        <translation>An das Konto der nächsten Anmeldung binden</translation>
    </message>
    <message>
        <source>Saved on first connection</source>
        <translation>Wird beim ersten Verbinden gespeichert</translation>
    </message>
</context>
<context>
    <name>dlo::BrushBar</name>
    <message>
        <source>Zoom in</source>
        <translation>Vergrößern</translation>
    </message>
    <message>
        <source>Selected time range</source>
        <translation>Ausgewählter Zeitraum</translation>
    </message>
    <message>
        <source>Zoom to the selected time range (Enter)</source>
        <translation>Auf den ausgewählten Zeitraum zoomen (Eingabetaste)</translation>
    </message>
    <message>
        <source>Show messages</source>
        <translation>Nachrichten anzeigen</translation>
    </message>
    <message>
        <source>Filter the list to messages that failed in this time range</source>
        <translation>Liste auf Nachrichten filtern, die in diesem Zeitraum fehlgeschlagen sind</translation>
    </message>
    <message>
        <source>Clear selection (Esc)</source>
        <translation>Auswahl aufheben (Esc)</translation>
    </message>
    <message>
        <source>Clear selection</source>
        <translation>Auswahl aufheben</translation>
    </message>
</context>
<context>
    <name>dlo::BulkRedriveController</name>
    <message>
        <source>The list is not fully loaded. The broker may have more dead letters.</source>
        <translation>Die Liste ist nicht vollständig geladen. Der Broker hat möglicherweise weitere Dead Letters.</translation>
    </message>
    <message>
        <source>The failed attempts changed nothing.</source>
        <translation>Die fehlgeschlagenen Versuche haben nichts geändert.</translation>
    </message>
    <message>
        <source>Your drafts are not sent.</source>
        <translation>Ihre Entwürfe werden nicht gesendet.</translation>
    </message>
</context>
<context>
    <name>dlo::BusyQuestion</name>
    <message>
        <source>Close &amp;anyway</source>
        <translation>&amp;Trotzdem schließen</translation>
    </message>
    <message>
        <source>Action in progress</source>
        <translation>Aktion läuft</translation>
    </message>
    <message>
        <source>The broker has not responded yet. If you wait, the window closes once the action succeeds.</source>
        <translation>Der Broker hat noch nicht geantwortet. Wenn Sie warten, wird das Fenster geschlossen, sobald die Aktion erfolgreich war.</translation>
    </message>
    <message>
        <source>The broker has not responded yet. If you wait, the connection closes once the action succeeds.</source>
        <translation>Der Broker hat noch nicht geantwortet. Wenn Sie warten, wird die Verbindung getrennt, sobald die Aktion erfolgreich war.</translation>
    </message>
    <message>
        <source>%1

If you close anyway, the outcome stays unknown. You can resolve it later under “Unfinished actions”.</source>
        <translation>%1

Wenn Sie trotzdem schließen, bleibt das Ergebnis unbekannt. Sie können es später unter „Offene Aktionen“ klären.</translation>
    </message>
    <message>
        <source>&amp;Wait</source>
        <translation>&amp;Warten</translation>
    </message>
</context>
<context>
    <name>dlo::ByteView</name>
    <message>
        <source>The selection is too large to copy. Select 8 MiB or less.</source>
        <translation>Die Auswahl ist zu groß zum Kopieren. Wählen Sie höchstens 8 MiB aus.</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>Wieder&amp;herstellen</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>&amp;Einfügen</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>&amp;Löschen</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>Alles a&amp;uswählen</translation>
    </message>
</context>
<context>
    <name>dlo::CauseChoice</name>
    <message>
        <source>All causes</source>
        <translation>Alle Ursachen</translation>
    </message>
    <message>
        <source>%1: all</source>
        <translation>%1: alle</translation>
    </message>
    <message>
        <source>Failure cause</source>
        <translation>Fehlerursache</translation>
    </message>
</context>
<context>
    <name>dlo::CauseNoteDialog</name>
    <message>
        <source>Status and note</source>
        <translation>Status und Notiz</translation>
    </message>
    <message>
        <source>Failure cause</source>
        <translation>Fehlerursache</translation>
    </message>
    <message>
        <source>S&amp;tatus:</source>
        <translation>S&amp;tatus:</translation>
    </message>
    <message>
        <source>&amp;Owner:</source>
        <translation>&amp;Zuständig:</translation>
    </message>
    <message>
        <source>T&amp;icket:</source>
        <translation>T&amp;icket:</translation>
    </message>
    <message>
        <source>&amp;Note:</source>
        <translation>&amp;Notiz:</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>Opens %1</source>
        <translation>Öffnet %1</translation>
    </message>
    <message>
        <source>Only an http or https address can be opened.</source>
        <translation>Nur eine http- oder https-Adresse lässt sich öffnen.</translation>
    </message>
    <message>
        <source>This note is from an earlier release and may be about another queue. Saving ties it to this queue.</source>
        <translation>Diese Notiz stammt aus einer früheren Version und kann eine andere Queue betreffen. Beim Speichern wird sie dieser Queue zugeordnet.</translation>
    </message>
    <message>
        <source>&amp;Remove it from the other queues</source>
        <translation>Aus den anderen Queues ent&amp;fernen</translation>
    </message>
    <message>
        <source>&amp;Queue:</source>
        <translation>&amp;Queue:</translation>
    </message>
</context>
<context>
    <name>dlo::CauseNotesView</name>
    <message>
        <source>Failure cause</source>
        <translation>Fehlerursache</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more cause(s) with a note</source>
        <translation>
            <numerusform>%Ln weitere Ursache mit Notiz</numerusform>
            <numerusform>%Ln weitere Ursachen mit Notiz</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::CausesController</name>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>Resume loading</source>
        <translation>Laden fortsetzen</translation>
    </message>
    <message>
        <source>Loading messages…</source>
        <translation>Nachrichten werden geladen…</translation>
    </message>
    <message>
        <source>Only the loaded messages are counted.</source>
        <translation>Nur die geladenen Nachrichten sind gezählt.</translation>
    </message>
    <message>
        <source>The DLQ was empty when it was last read.</source>
        <translation>Die DLQ war beim letzten Lesen leer.</translation>
    </message>
    <message>
        <source>The DLQ has changed since it was read.</source>
        <translation>Die DLQ hat sich seit dem Lesen geändert.</translation>
    </message>
</context>
<context>
    <name>dlo::CausesPane</name>
    <message>
        <source>Grouping…</source>
        <translation>Wird gruppiert…</translation>
    </message>
    <message>
        <source>Show only these messages in the list (Enter)</source>
        <translation>Nur diese Nachrichten in der Liste anzeigen (Eingabetaste)</translation>
    </message>
    <message>
        <source>&amp;Select these messages</source>
        <translation>Diese Nachrichten &amp;auswählen</translation>
    </message>
    <message>
        <source>Show only these messages and select them all</source>
        <translation>Nur diese Nachrichten anzeigen und alle auswählen</translation>
    </message>
    <message>
        <source>Find &amp;common fields…</source>
        <translation>&amp;Gemeinsame Felder suchen…</translation>
    </message>
    <message>
        <source>Find the fields that set these messages apart from the rest</source>
        <translation>Felder suchen, die diese Nachrichten von den übrigen unterscheiden</translation>
    </message>
    <message>
        <source>Find common fields in se&amp;lection…</source>
        <translation>Gemeinsame Felder der Aus&amp;wahl suchen…</translation>
    </message>
    <message>
        <source>Find the fields that set the messages selected in the list apart from the rest</source>
        <translation>Felder suchen, die die in der Liste ausgewählten Nachrichten von den übrigen unterscheiden</translation>
    </message>
    <message>
        <source>Group all loaded messages, or only those that match the filter and time range</source>
        <translation>Alle geladenen Nachrichten gruppieren oder nur die, die zu Filter und Zeitraum passen</translation>
    </message>
    <message>
        <source>Summary of failure causes</source>
        <translation>Zusammenfassung der Fehlerursachen</translation>
    </message>
    <message>
        <source>Failure cause actions</source>
        <translation>Aktionen für die Fehlerursache</translation>
    </message>
    <message>
        <source>Connect to a broker to see why messages failed.</source>
        <translation>Verbinden Sie sich mit einem Broker, um Fehlerursachen zu sehen.</translation>
    </message>
    <message>
        <source>Invalid path. Enter a JSON Pointer (/customer/country) or a JSONPath ($.items[0].sku).</source>
        <translation>Ungültiger Pfad. Geben Sie einen JSON Pointer (/customer/country) oder JSONPath ($.items[0].sku) ein.</translation>
    </message>
    <message>
        <source>Enter a payload field to group by, such as /customer/country.</source>
        <translation>Geben Sie ein Payload-Feld für die Gruppierung ein, etwa /customer/country.</translation>
    </message>
    <message>
        <source>No messages match the filter.</source>
        <translation>Keine Nachricht passt zum Filter.</translation>
    </message>
    <message>
        <source>This row cannot be expressed as a filter.</source>
        <translation>Diese Zeile lässt sich nicht als Filter ausdrücken.</translation>
    </message>
    <message>
        <source>Group by another field, or use “Find common fields”.</source>
        <translation>Gruppieren Sie nach einem anderen Feld oder verwenden Sie „Gemeinsame Felder suchen“.</translation>
    </message>
    <message>
        <source>Nothing was selected: some messages have multiple values in this field, and the filter cannot exclude them.</source>
        <translation>Nichts ausgewählt: Einige Nachrichten haben mehrere Werte in diesem Feld, und der Filter kann sie nicht ausschließen.</translation>
    </message>
    <message>
        <source>Use “Filter to these messages”, then select messages in the list.</source>
        <translation>Verwenden Sie „Auf diese Nachrichten filtern“ und wählen Sie dann Nachrichten in der Liste aus.</translation>
    </message>
    <message>
        <source>The list also includes messages in which this is one of multiple values.</source>
        <translation>Die Liste enthält auch Nachrichten, in denen dies einer von mehreren Werten ist.</translation>
    </message>
    <message>
        <source>No messages selected.</source>
        <translation>Keine Nachrichten ausgewählt.</translation>
    </message>
    <message>
        <source>Select messages in the list first.</source>
        <translation>Wählen Sie zuerst Nachrichten in der Liste aus.</translation>
    </message>
    <message>
        <source>Selected messages</source>
        <translation>Ausgewählte Nachrichten</translation>
    </message>
    <message>
        <source>Could not load the notes.</source>
        <translation>Die Notizen konnten nicht geladen werden.</translation>
    </message>
    <message>
        <source>Could not save the note.</source>
        <translation>Die Notiz konnte nicht gespeichert werden.</translation>
    </message>
    <message>
        <source>Your text is kept until you quit. Saving is retried with the next note.</source>
        <translation>Ihr Text bleibt bis zum Beenden erhalten. Das Speichern wird mit der nächsten Notiz erneut versucht.</translation>
    </message>
    <message>
        <source>&amp;Group only filtered messages</source>
        <translation>N&amp;ur gefilterte Nachrichten gruppieren</translation>
    </message>
    <message>
        <source>&amp;Delete…</source>
        <translation>&amp;Löschen…</translation>
    </message>
    <message>
        <source>Delete all messages of this cause</source>
        <translation>Alle Nachrichten dieser Ursache löschen</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>Aktionen</translation>
    </message>
    <message>
        <source>%1 (filtered)</source>
        <translation>%1 (gefiltert)</translation>
    </message>
    <message>
        <source>Select a failure cause first.</source>
        <translation>Wählen Sie zuerst eine Fehlerursache aus.</translation>
    </message>
    <message>
        <source>%1
Unavailable: %2</source>
        <translation>%1
Nicht verfügbar: %2</translation>
    </message>
    <message>
        <source>The filter for this row would show masked data.</source>
        <translation>Der Filter für diese Zeile würde maskierte Daten zeigen.</translation>
    </message>
    <message>
        <source>Reveal the data first, or select messages in the list.</source>
        <translation>Decken Sie die Daten zuerst auf oder wählen Sie Nachrichten in der Liste aus.</translation>
    </message>
    <message>
        <source>&amp;Discard…</source>
        <translation>Ver&amp;werfen…</translation>
    </message>
    <message>
        <source>Mark all messages of this cause as discarded</source>
        <translation>Alle Nachrichten dieser Ursache als verworfen markieren</translation>
    </message>
    <message>
        <source>&amp;Redrive…</source>
        <translation>&amp;Redrive…</translation>
    </message>
    <message>
        <source>Redrive all messages of this cause</source>
        <translation>Redrive aller Nachrichten dieser Ursache</translation>
    </message>
    <message>
        <source>Filter to these &amp;messages</source>
        <translation>Auf &amp;diese Nachrichten filtern</translation>
    </message>
    <message>
        <source>Status and &amp;note…</source>
        <translation>Status und &amp;Notiz…</translation>
    </message>
    <message>
        <source>Edit the status, owner, ticket and note of this row (F2)</source>
        <translation>Status, Zuständigkeit, Ticket und Notiz dieser Zeile bearbeiten (F2)</translation>
    </message>
    <message>
        <source>O&amp;pen ticket</source>
        <translation>Ticket &amp;öffnen</translation>
    </message>
    <message>
        <source>Open the ticket of this row in the browser</source>
        <translation>Das Ticket dieser Zeile im Browser öffnen</translation>
    </message>
    <message>
        <source>Could not open a browser.</source>
        <translation>Es konnte kein Browser geöffnet werden.</translation>
    </message>
    <message>
        <source>Press F2 to copy the address.</source>
        <translation>Drücken Sie F2, um die Adresse zu kopieren.</translation>
    </message>
    <message>
        <source>Take the ne&amp;xt step</source>
        <translation>Nächsten &amp;Schritt ausführen</translation>
    </message>
    <message>
        <source>Press the button in this row (Space)</source>
        <translation>Die Schaltfläche dieser Zeile drücken (Leertaste)</translation>
    </message>
    <message>
        <source>What the table leaves out</source>
        <translation>Was in der Tabelle fehlt</translation>
    </message>
    <message>
        <source>Selected cause</source>
        <translation>Gewählte Ursache</translation>
    </message>
</context>
<context>
    <name>dlo::CloseGuard</name>
    <message>
        <source>The window closes once the actions in flight finish.</source>
        <translation>Das Fenster wird geschlossen, sobald die laufenden Aktionen beendet sind.</translation>
    </message>
    <message>
        <source>The window closes once the current action succeeds.</source>
        <translation>Das Fenster wird geschlossen, sobald die laufende Aktion erfolgreich war.</translation>
    </message>
    <message>
        <source>A payload has unsent edits. They are lost if you close the window.</source>
        <translation>Eine Payload hat nicht gesendete Änderungen. Sie gehen beim Schließen des Fensters verloren.</translation>
    </message>
    <message>
        <source>Close the window?</source>
        <translation>Fenster schließen?</translation>
    </message>
    <message>
        <source>C&amp;lose anyway</source>
        <translation>&amp;Trotzdem schließen</translation>
    </message>
    <message>
        <source>An opened file has new notes or fixes. They are lost unless you save an incident file.</source>
        <translation>Eine geöffnete Datei hat neue Notizen oder Korrekturen. Sie gehen verloren, wenn Sie keine Vorfallsdatei speichern.</translation>
    </message>
</context>
<context>
    <name>dlo::ClosingController</name>
    <message>
        <source>Export</source>
        <translation>Export</translation>
    </message>
    <message numerus="yes">
        <source>%1: %2 of %Ln message(s). %3</source>
        <comment>a connection, how many have ended, of how many; how it goes</comment>
        <translation>
            <numerusform>%1: %2 von %Ln Nachricht. %3</numerusform>
            <numerusform>%1: %2 von %Ln Nachrichten. %3</numerusform>
        </translation>
    </message>
    <message>
        <source>Exporting: %1%</source>
        <translation>Export: %1 %</translation>
    </message>
    <message>
        <source>No tasks running.</source>
        <translation>Keine laufenden Vorgänge.</translation>
    </message>
    <message>
        <source>Run paused: %1</source>
        <translation>Lauf pausiert: %1</translation>
    </message>
    <message>
        <source>Run ended: %1</source>
        <translation>Lauf beendet: %1</translation>
    </message>
    <message>
        <source>Export complete.</source>
        <translation>Export abgeschlossen.</translation>
    </message>
    <message>
        <source>Not everything could be exported.</source>
        <translation>Nicht alles konnte exportiert werden.</translation>
    </message>
</context>
<context>
    <name>dlo::ClosingQuestion</name>
    <message>
        <source>&amp;Stop and close</source>
        <translation>&amp;Stoppen und schließen</translation>
    </message>
    <message>
        <source>&amp;Quit when finished</source>
        <translation>Nach Abschluss &amp;beenden</translation>
    </message>
    <message>
        <source>Unfinished tasks</source>
        <translation>Laufende Vorgänge</translation>
    </message>
    <message>
        <source>Dead Letter Office must keep running to finish:</source>
        <translation>Dead Letter Office muss hierfür weiterlaufen:</translation>
    </message>
    <message>
        <source>Work can continue in the system tray. If a run pauses or anything is left undone, Dead Letter Office stays there and notifies you.</source>
        <translation>Die Vorgänge können im Infobereich weiterlaufen. Pausiert ein Lauf oder bleibt etwas unerledigt, bleibt Dead Letter Office dort und benachrichtigt Sie.</translation>
    </message>
    <message>
        <source>This desktop has no system tray, so the window must stay open to continue.</source>
        <translation>Dieser Desktop hat keinen Infobereich. Zum Fortsetzen muss das Fenster geöffnet bleiben.</translation>
    </message>
    <message>
        <source>If you stop, actions in flight finish. The remaining messages are not started and need a new plan. An unfinished export is discarded.</source>
        <translation>Beim Stoppen werden laufende Aktionen abgeschlossen. Die übrigen Nachrichten werden nicht gestartet und benötigen einen neuen Plan. Ein unfertiger Export wird verworfen.</translation>
    </message>
    <message>
        <source>Continue in &amp;tray</source>
        <translation>Im &amp;Infobereich fortsetzen</translation>
    </message>
</context>
<context>
    <name>dlo::CommandPalette</name>
    <message>
        <source>Command palette</source>
        <translation>Befehlspalette</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>Menü</translation>
    </message>
    <message>
        <source>Shortcut</source>
        <translation>Tastenkürzel</translation>
    </message>
    <message>
        <source>%1 · unavailable</source>
        <translation>%1 · nicht verfügbar</translation>
    </message>
    <message>
        <source>Press Enter to open this link.</source>
        <translation>Drücken Sie die Eingabetaste, um diesen Link zu öffnen.</translation>
    </message>
    <message>
        <source>Search queues and commands</source>
        <translation>Queues und Befehle suchen</translation>
    </message>
    <message>
        <source>Search queues and commands, or paste a link</source>
        <translation>Queues und Befehle suchen oder einen Link einfügen</translation>
    </message>
    <message>
        <source>Queues and commands</source>
        <translation>Queues und Befehle</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>nicht verbunden</translation>
    </message>
    <message>
        <source>Open this connection</source>
        <translation>Diese Verbindung öffnen</translation>
    </message>
    <message>
        <source>Open it in %1</source>
        <translation>In %1 öffnen</translation>
    </message>
    <message>
        <source>No matching command, and no such queue in the open connections.</source>
        <translation>Kein passender Befehl und keine solche Queue in den offenen Verbindungen.</translation>
    </message>
</context>
<context>
    <name>dlo::CommonDialog</name>
    <message>
        <source>Comparing…</source>
        <translation>Vergleich läuft…</translation>
    </message>
    <message>
        <source>&amp;Apply as filter</source>
        <translation>Als &amp;Filter anwenden</translation>
    </message>
    <message>
        <source>Common fields</source>
        <translation>Gemeinsame Felder</translation>
    </message>
    <message>
        <source>Show only messages that match the selected row (Enter)</source>
        <translation>Nur Nachrichten anzeigen, die zur ausgewählten Zeile passen (Eingabetaste)</translation>
    </message>
    <message>
        <source>At least two messages are needed to find common fields.</source>
        <translation>Für gemeinsame Felder sind mindestens zwei Nachrichten nötig.</translation>
    </message>
    <message>
        <source>No other messages are loaded to compare these with.</source>
        <translation>Es sind keine weiteren Nachrichten zum Vergleich geladen.</translation>
    </message>
    <message numerus="yes">
        <source>Compared %1 messages with %Ln other(s).</source>
        <translation>
            <numerusform>%1 Nachrichten mit %Ln anderen verglichen.</numerusform>
            <numerusform>%1 Nachrichten mit %Ln anderen verglichen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Compared evenly spaced samples: %1 of these %2 messages and %3 of the other %4.</source>
        <translation>Gleichmäßig verteilte Stichproben verglichen: %1 dieser %2 Nachrichten und %3 der übrigen %4.</translation>
    </message>
    <message>
        <source>No common field sets them apart from the rest.</source>
        <translation>Kein gemeinsames Feld unterscheidet sie deutlich von den übrigen.</translation>
    </message>
    <message>
        <source>These fields match at least 90% of them and far fewer of the rest:</source>
        <translation>Diese Felder treffen auf mindestens 90 % von ihnen zu und auf deutlich weniger der übrigen:</translation>
    </message>
    <message>
        <source>This row cannot be expressed as a filter.</source>
        <translation>Diese Zeile lässt sich nicht als Filter ausdrücken.</translation>
    </message>
</context>
<context>
    <name>dlo::CommonRows</name>
    <message>
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>In these</source>
        <comment>share of messages</comment>
        <translation>In diesen</translation>
    </message>
    <message>
        <source>In others</source>
        <comment>share of messages</comment>
        <translation>In übrigen</translation>
    </message>
</context>
<context>
    <name>dlo::ConnectionBand</name>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Nicht verbunden</translation>
    </message>
    <message>
        <source>connecting…</source>
        <translation>wird verbunden…</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>nicht verbunden</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>schreibgeschützt</translation>
    </message>
    <message>
        <source>unlocked until %1</source>
        <translation>entsperrt bis %1</translation>
    </message>
    <message>
        <source>account %1</source>
        <translation>Konto %1</translation>
    </message>
    <message>
        <source>disconnected</source>
        <translation>getrennt</translation>
    </message>
    <message>
        <source>Show the alerts that are firing</source>
        <translation>Aktive Alarme anzeigen</translation>
    </message>
    <message>
        <source>Reconnected at %1</source>
        <translation>Wieder verbunden um %1</translation>
    </message>
    <message>
        <source>Offline since %1, retrying in %2 s</source>
        <translation>Offline seit %1, neuer Versuch in %2 s</translation>
    </message>
    <message>
        <source>Offline since %1, retrying…</source>
        <translation>Offline seit %1, neuer Versuch…</translation>
    </message>
    <message>
        <source>cluster %1</source>
        <translation>Cluster %1</translation>
    </message>
    <message>
        <source>Find a queue or command (%1)</source>
        <translation>Queue oder Befehl suchen (%1)</translation>
    </message>
    <message>
        <source>%1 · locked</source>
        <translation>%1 · gesperrt</translation>
    </message>
    <message numerus="yes">
        <source>%Ln alert(s)</source>
        <translation>
            <numerusform>%Ln Alarm</numerusform>
            <numerusform>%Ln Alarme</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::ConnectionController</name>
    <message>
        <source>Remove connection</source>
        <translation>Verbindung entfernen</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>Its address and saved credentials are removed. Nothing changes on the broker.</source>
        <translation>Adresse und gespeicherte Zugangsdaten werden entfernt. Auf dem Broker ändert sich nichts.</translation>
    </message>
    <message>
        <source>The journal cannot be read, so it is unknown whether this broker has unfinished actions.</source>
        <translation>Das Journal ist nicht lesbar. Daher ist unbekannt, ob es für diesen Broker offene Aktionen gibt.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln action(s) on this broker are incomplete or have an unknown outcome. They stay in the journal and are listed for any connection to the same address.</source>
        <translation>
            <numerusform>%Ln Aktion auf diesem Broker ist unvollständig oder hat ein unbekanntes Ergebnis. Sie bleibt im Journal und wird bei jeder Verbindung zur selben Adresse angezeigt.</numerusform>
            <numerusform>%Ln Aktionen auf diesem Broker sind unvollständig oder haben ein unbekanntes Ergebnis. Sie bleiben im Journal und werden bei jeder Verbindung zur selben Adresse angezeigt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A run of %Ln message(s) is scheduled on this connection.</source>
        <translation>
            <numerusform>Für diese Verbindung ist ein Lauf mit %Ln Nachricht geplant.</numerusform>
            <numerusform>Für diese Verbindung ist ein Lauf mit %Ln Nachrichten geplant.</numerusform>
        </translation>
    </message>
    <message>
        <source>A run on this connection is paused at %1 of %2.</source>
        <translation>Ein Lauf dieser Verbindung ist bei %1 von %2 pausiert.</translation>
    </message>
    <message>
        <source>Disconnect</source>
        <translation>Verbindung trennen</translation>
    </message>
    <message>
        <source>If you disconnect, no more messages are sent. You can resume the run later under “Runs”.</source>
        <translation>Nach dem Trennen werden keine weiteren Nachrichten gesendet. Sie können den Lauf später unter „Läufe“ fortsetzen.</translation>
    </message>
    <message>
        <source>&amp;Disconnect</source>
        <translation>&amp;Trennen</translation>
    </message>
    <message>
        <source>Remove the connection “%1”?</source>
        <translation>Verbindung „%1“ entfernen?</translation>
    </message>
    <message>
        <source>Select a connection in the tree.</source>
        <translation>Wählen Sie eine Verbindung im Baum.</translation>
    </message>
    <message>
        <source>No connection is open.</source>
        <translation>Keine Verbindung geöffnet.</translation>
    </message>
    <message>
        <source>This connection is already open.</source>
        <translation>Diese Verbindung ist bereits geöffnet.</translation>
    </message>
    <message>
        <source>This connection is not open.</source>
        <translation>Diese Verbindung ist nicht geöffnet.</translation>
    </message>
    <message>
        <source>This connection is temporary.</source>
        <translation>Diese Verbindung ist temporär.</translation>
    </message>
    <message>
        <source>This connection is not locked.</source>
        <translation>Diese Verbindung ist nicht gesperrt.</translation>
    </message>
    <message>
        <source>This connection has not been unlocked.</source>
        <translation>Diese Verbindung wurde nicht entsperrt.</translation>
    </message>
    <message>
        <source>Rebind connection</source>
        <translation>Verbindung neu binden</translation>
    </message>
    <message>
        <source>Use “%1” for the broker that its address leads to now?</source>
        <translation>„%1“ für den Broker verwenden, zu dem die Adresse jetzt führt?</translation>
    </message>
    <message>
        <source>Do this only if the broker was rebuilt or renamed. If a tunnel leads to the wrong place, correct the tunnel.</source>
        <translation>Tun Sie das nur, wenn der Broker neu aufgesetzt oder umbenannt wurde. Führt ein Tunnel zum falschen Ziel, korrigieren Sie den Tunnel.</translation>
    </message>
    <message>
        <source>&amp;Rebind</source>
        <translation>&amp;Neu binden</translation>
    </message>
</context>
<context>
    <name>dlo::ConnectionDialog</name>
    <message>
        <source>list queues</source>
        <translation>Queues auflisten</translation>
    </message>
    <message>
        <source>list consumer groups</source>
        <translation>Consumer-Gruppen auflisten</translation>
    </message>
    <message>
        <source>read dead letters</source>
        <translation>Dead Letters lesen</translation>
    </message>
    <message>
        <source>replay</source>
        <translation>Replay</translation>
    </message>
    <message>
        <source>replay to another queue</source>
        <translation>Replay in eine andere Queue</translation>
    </message>
    <message>
        <source>republish</source>
        <translation>neu veröffentlichen</translation>
    </message>
    <message>
        <source>delete</source>
        <translation>löschen</translation>
    </message>
    <message>
        <source>New connection</source>
        <translation>Neue Verbindung</translation>
    </message>
    <message>
        <source>Edit connection</source>
        <translation>Verbindung bearbeiten</translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation>&amp;Testen</translation>
    </message>
    <message>
        <source>&amp;Save and connect</source>
        <translation>&amp;Speichern und verbinden</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Verbindung wird hergestellt…</translation>
    </message>
    <message>
        <source>%1 – %2</source>
        <comment>what cannot be done, and why</comment>
        <translation>%1 – %2</translation>
    </message>
    <message>
        <source>purge queues</source>
        <translation>Queues leeren</translation>
    </message>
    <message>
        <source>DLQ depth per queue</source>
        <translation>DLQ-Tiefe pro Queue</translation>
    </message>
    <message>
        <source>DLQ depth per consumer group</source>
        <translation>DLQ-Tiefe pro Consumer-Gruppe</translation>
    </message>
    <message>
        <source>decrypt a payload on request</source>
        <translation>Payload auf Anfrage entschlüsseln</translation>
    </message>
    <message>
        <source>server-side redrive</source>
        <translation>serverseitiger Redrive</translation>
    </message>
    <message>
        <source>server-side redrive to a custom destination</source>
        <translation>serverseitiger Redrive mit eigenem Ziel</translation>
    </message>
    <message>
        <source>cancel a server-side redrive</source>
        <translation>serverseitigen Redrive abbrechen</translation>
    </message>
    <message>
        <source>set a redrive policy</source>
        <translation>Redrive-Richtlinie festlegen</translation>
    </message>
    <message>
        <source>Test result</source>
        <translation>Testergebnis</translation>
    </message>
    <message>
        <source>Enter the password, token or key to test the connection</source>
        <translation>Geben Sie zum Testen Passwort, Token oder Schlüssel ein</translation>
    </message>
    <message>
        <source>Test the connection and list the available operations</source>
        <translation>Verbindung testen und verfügbare Operationen anzeigen</translation>
    </message>
    <message>
        <source>Connected to %1.</source>
        <translation>Verbunden mit %1.</translation>
    </message>
    <message>
        <source>Version: %1.</source>
        <translation>Version: %1.</translation>
    </message>
    <message>
        <source>Account: %1.</source>
        <translation>Konto: %1.</translation>
    </message>
    <message>
        <source>No operations are available with these credentials.</source>
        <translation>Mit diesen Zugangsdaten sind keine Operationen verfügbar.</translation>
    </message>
    <message>
        <source>Available: %1.</source>
        <translation>Verfügbar: %1.</translation>
    </message>
    <message>
        <source>Unavailable:</source>
        <translation>Nicht verfügbar:</translation>
    </message>
    <message>
        <source>Credentials: %1</source>
        <translation>Zugangsdaten: %1</translation>
    </message>
    <message>
        <source>Nothing was imported.</source>
        <translation>Es wurde nichts importiert.</translation>
    </message>
    <message>
        <source>The settings were imported.</source>
        <translation>Die Einstellungen wurden importiert.</translation>
    </message>
    <message>
        <source>Cluster ID: %1.</source>
        <translation>Cluster-ID: %1.</translation>
    </message>
    <message>
        <source>Add to the address map and test again</source>
        <translation>In die Adresszuordnung übernehmen und erneut testen</translation>
    </message>
</context>
<context>
    <name>dlo::ConnectionForm</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Password or token</source>
        <translation>Passwort oder Token</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>Client-Zertifikat</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>Client-Schlüssel</translation>
    </message>
    <message>
        <source>Keys (*.pem *.key);;All files (*)</source>
        <translation>Schlüssel (*.pem *.key);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>Umgebung</translation>
    </message>
    <message>
        <source>&amp;URL:</source>
        <translation>&amp;URL:</translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation>&amp;Name:</translation>
    </message>
    <message>
        <source>&amp;Broker:</source>
        <translation>&amp;Broker:</translation>
    </message>
    <message>
        <source>&amp;Password:</source>
        <translation>&amp;Passwort:</translation>
    </message>
    <message>
        <source>&amp;Environment:</source>
        <translation>U&amp;mgebung:</translation>
    </message>
    <message>
        <source>Client &amp;certificate:</source>
        <translation>&amp;Client-Zertifikat:</translation>
    </message>
    <message>
        <source>C&amp;lient key:</source>
        <translation>C&amp;lient-Schlüssel:</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a field, and what is wrong with it</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source> s</source>
        <comment>seconds, behind a number</comment>
        <translation> s</translation>
    </message>
    <message>
        <source>Authentication</source>
        <translation>Authentifizierung</translation>
    </message>
    <message>
        <source>Username</source>
        <translation>Benutzername</translation>
    </message>
    <message>
        <source>Save in the s&amp;ystem keychain</source>
        <translation>Im S&amp;ystem-Schlüsselbund speichern</translation>
    </message>
    <message>
        <source>CA certificate</source>
        <translation>CA-Zertifikat</translation>
    </message>
    <message>
        <source>Read-&amp;only (unlock to send or delete)</source>
        <translation>Sch&amp;reibgeschützt (zum Senden oder Löschen entsperren)</translation>
    </message>
    <message>
        <source>Polling interval in seconds</source>
        <translation>Abfrageintervall in Sekunden</translation>
    </message>
    <message>
        <source>How often the DLQ depth is polled while connected. Polling slows down if the broker throttles requests or does not respond.</source>
        <translation>Wie oft die DLQ-Tiefe bei offener Verbindung abgefragt wird. Drosselt der Broker oder antwortet er nicht, wird seltener abgefragt.</translation>
    </message>
    <message>
        <source>Aut&amp;hentication:</source>
        <translation>Aut&amp;hentifizierung:</translation>
    </message>
    <message>
        <source>Use&amp;rname:</source>
        <translation>Benut&amp;zername:</translation>
    </message>
    <message>
        <source>Polling inter&amp;val:</source>
        <translation>Abfrageinter&amp;vall:</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>C&amp;A certificate:</source>
        <translation>C&amp;A-Zertifikat:</translation>
    </message>
    <message>
        <source>Leave empty to keep unchanged</source>
        <translation>Zum Beibehalten leer lassen</translation>
    </message>
    <message>
        <source>Production connections always open read-only. Typing the connection name unlocks them for 15 minutes.</source>
        <translation>Produktionsverbindungen öffnen immer schreibgeschützt. Die Eingabe des Verbindungsnamens entsperrt sie für 15 Minuten.</translation>
    </message>
    <message>
        <source>Invalid URL. Example: %1.</source>
        <translation>Ungültige URL. Beispiel: %1.</translation>
    </message>
    <message>
        <source>Connection settings</source>
        <translation>Verbindungseinstellungen</translation>
    </message>
    <message>
        <source>General</source>
        <translation>Allgemein</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Netzwerk</translation>
    </message>
    <message>
        <source>Failure reasons</source>
        <translation>Fehlergründe</translation>
    </message>
    <message>
        <source>Up to %1 requests per day for each DLQ</source>
        <translation>Bis zu %1 Anfragen pro Tag je DLQ</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>Erweitert</translation>
    </message>
    <message>
        <source>Import %1</source>
        <translation>%1 importieren</translation>
    </message>
    <message>
        <source>Import %1…</source>
        <translation>%1 importieren…</translation>
    </message>
    <message>
        <source>Links</source>
        <translation>Links</translation>
    </message>
    <message>
        <source>Certificates and stores (*.pem *.crt *.cer *.jks *.p12 *.pfx);;All files (*)</source>
        <translation>Zertifikate und Stores (*.pem *.crt *.cer *.jks *.p12 *.pfx);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Sign-in</source>
        <translation>Anmeldung</translation>
    </message>
</context>
<context>
    <name>dlo::ConnectionTreePane</name>
    <message>
        <source>Find a connection, queue or consumer group</source>
        <translation>Verbindung, Queue oder Consumer-Gruppe suchen</translation>
    </message>
    <message>
        <source>Connections, queues and consumer groups</source>
        <translation>Verbindungen, Queues und Consumer-Gruppen</translation>
    </message>
    <message>
        <source>No connections yet. Add a broker or try practice mode.</source>
        <translation>Noch keine Verbindungen. Fügen Sie einen Broker hinzu oder starten Sie den Übungsmodus.</translation>
    </message>
    <message>
        <source>This connection cannot list queues. Only the queues you add are shown.</source>
        <translation>Diese Verbindung kann keine Queues auflisten. Nur hinzugefügte Queues werden angezeigt.</translation>
    </message>
    <message>
        <source>Add queue…</source>
        <translation>Queue hinzufügen…</translation>
    </message>
    <message>
        <source>Find by name…</source>
        <translation>Nach Namen suchen…</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>Übersicht</translation>
    </message>
    <message>
        <source>Filter the sidebar by name</source>
        <translation>Seitenleiste nach Namen filtern</translation>
    </message>
</context>
<context>
    <name>dlo::ConnectionTreeProxy</name>
    <message>
        <source>Alert firing: %1</source>
        <translation>Alarm aktiv: %1</translation>
    </message>
    <message>
        <source>Offline: last known value</source>
        <translation>Offline: letzter bekannter Wert</translation>
    </message>
    <message>
        <source>Last known value</source>
        <translation>Letzter bekannter Wert</translation>
    </message>
    <message>
        <source>Messages that were waiting for a consumer at the last refresh. They are not dead letters.</source>
        <translation>Nachrichten, die bei der letzten Aktualisierung auf einen Consumer warteten. Sie sind keine Dead Letters.</translation>
    </message>
</context>
<context>
    <name>dlo::ConsumerGroupModel</name>
    <message>
        <source>Stable</source>
        <translation>Stabil</translation>
    </message>
    <message>
        <source>Lagging</source>
        <translation>Verzögert</translation>
    </message>
    <message>
        <source>Dead</source>
        <comment>a consumer group that does not consume</comment>
        <translation>Inaktiv</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 h</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 d</translation>
    </message>
    <message>
        <source>%1 msg</source>
        <comment>lag in messages</comment>
        <translation>%1 Nachr.</translation>
    </message>
    <message>
        <source>Not reported</source>
        <translation>Nicht gemeldet</translation>
    </message>
    <message>
        <source>Last known value</source>
        <translation>Letzter bekannter Wert</translation>
    </message>
    <message>
        <source>Less than 5 minutes of history</source>
        <translation>Weniger als 5 Minuten Verlauf</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Consumer group</source>
        <translation>Consumer-Gruppe</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>The state that the broker reports</source>
        <translation>Der vom Broker gemeldete Status</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Mitglieder</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>Lag</translation>
    </message>
    <message>
        <source>How far the group is behind its queue, in time and in messages</source>
        <translation>Rückstand der Gruppe gegenüber ihrer Queue, in Zeit und Nachrichten</translation>
    </message>
    <message>
        <source>DLQ</source>
        <translation>DLQ</translation>
    </message>
    <message>
        <source>Dead letters</source>
        <translation>Dead Letters</translation>
    </message>
    <message>
        <source>Trend</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>DLQ depth over the last 15 minutes, and its change in the last 5</source>
        <translation>DLQ-Tiefe der letzten 15 Minuten und ihre Änderung in den letzten 5</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>Blockiert</translation>
    </message>
</context>
<context>
    <name>dlo::ConsumerGroupsController</name>
    <message>
        <source>Select a consumer group.</source>
        <translation>Wählen Sie eine Consumer-Gruppe.</translation>
    </message>
    <message>
        <source>Select a queue or consumer group first.</source>
        <translation>Wählen Sie zuerst eine Queue oder Consumer-Gruppe.</translation>
    </message>
    <message>
        <source>The broker is offline.</source>
        <translation>Der Broker ist offline.</translation>
    </message>
    <message>
        <source>There are no dead letters.</source>
        <translation>Es gibt keine Dead Letters.</translation>
    </message>
    <message>
        <source>%1 is no longer listed.</source>
        <translation>%1 wird nicht mehr aufgeführt.</translation>
    </message>
    <message>
        <source>Loading all dead letters of %1…</source>
        <translation>Alle Dead Letters von %1 werden geladen…</translation>
    </message>
    <message>
        <source>Load the messages of %1 first, then try again.</source>
        <translation>Laden Sie zuerst die Nachrichten von %1 und versuchen Sie es dann erneut.</translation>
    </message>
    <message>
        <source>Not all dead letters of %1 could be loaded. Try again, or select messages in the list.</source>
        <translation>Nicht alle Dead Letters von %1 konnten geladen werden. Versuchen Sie es erneut oder wählen Sie Nachrichten in der Liste aus.</translation>
    </message>
    <message>
        <source>The action was not started.</source>
        <translation>Die Aktion wurde nicht gestartet.</translation>
    </message>
</context>
<context>
    <name>dlo::ConsumerGroupsPane</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Consumer groups</source>
        <translation>Consumer-Gruppen</translation>
    </message>
    <message>
        <source>Connect to a broker to see its consumer groups.</source>
        <translation>Verbinden Sie sich mit einem Broker, um seine Consumer-Gruppen zu sehen.</translation>
    </message>
    <message>
        <source>This broker has no consumer groups: all consumers of a queue share its messages and its DLQ.</source>
        <translation>Dieser Broker hat keine Consumer-Gruppen: Alle Consumer einer Queue teilen sich deren Nachrichten und DLQ.</translation>
    </message>
    <message>
        <source>Consumer groups cannot be listed. %1</source>
        <translation>Consumer-Gruppen können nicht aufgelistet werden. %1</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Wird geladen…</translation>
    </message>
    <message>
        <source>No consumer groups.</source>
        <translation>Keine Consumer-Gruppen.</translation>
    </message>
    <message>
        <source>&amp;Sort by</source>
        <translation>&amp;Sortieren nach</translation>
    </message>
    <message>
        <source>%1 (filtered)</source>
        <translation>%1 (gefiltert)</translation>
    </message>
    <message>
        <source>This group receives only messages where %1.</source>
        <translation>Diese Gruppe erhält nur Nachrichten mit %1.</translation>
    </message>
    <message>
        <source>%1 (conflates)</source>
        <translation>%1 (fasst zusammen)</translation>
    </message>
</context>
<context>
    <name>dlo::CredentialDialog</name>
    <message>
        <source>Sign in</source>
        <translation>Anmelden</translation>
    </message>
    <message>
        <source>Password or token</source>
        <translation>Passwort oder Token</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>&amp;Verbinden</translation>
    </message>
    <message>
        <source>Save in the s&amp;ystem keychain</source>
        <translation>Im S&amp;ystem-Schlüsselbund speichern</translation>
    </message>
    <message>
        <source>Username</source>
        <translation>Benutzername</translation>
    </message>
    <message>
        <source>No keychain is available</source>
        <translation>Kein Schlüsselbund verfügbar</translation>
    </message>
    <message>
        <source>No keychain is available, so “%1” asks for credentials each time you connect. They are kept in memory only, never in a file.</source>
        <translation>Da kein Schlüsselbund verfügbar ist, werden die Zugangsdaten für „%1“ bei jedem Verbinden abgefragt. Sie liegen nur im Arbeitsspeicher, nie in einer Datei.</translation>
    </message>
    <message>
        <source>System error: %1</source>
        <translation>Systemfehler: %1</translation>
    </message>
    <message>
        <source>“%1” rejected the credentials, or they have expired.</source>
        <translation>„%1“ hat die Zugangsdaten abgelehnt, oder sie sind abgelaufen.</translation>
    </message>
    <message>
        <source>Broker response: %1</source>
        <translation>Antwort des Brokers: %1</translation>
    </message>
    <message>
        <source>The keychain has no credentials for “%1”, or it is locked. Enter them to connect.</source>
        <translation>Der Schlüsselbund enthält keine Zugangsdaten für „%1“ oder ist gesperrt. Geben Sie sie ein, um die Verbindung herzustellen.</translation>
    </message>
</context>
<context>
    <name>dlo::DeadLetterActions</name>
    <message>
        <source>Show &amp;messages</source>
        <translation>Nachrichten an&amp;zeigen</translation>
    </message>
    <message>
        <source>List all dead letters of this queue or group</source>
        <translation>Alle Dead Letters dieser Queue oder Gruppe auflisten</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xportieren…</translation>
    </message>
    <message>
        <source>Export all dead letters of this queue or group</source>
        <translation>Alle Dead Letters dieser Queue oder Gruppe exportieren</translation>
    </message>
    <message>
        <source>&amp;Purge…</source>
        <translation>&amp;Leeren…</translation>
    </message>
    <message>
        <source>Purge all dead letters of this queue or group</source>
        <translation>Die DLQ dieser Queue oder Gruppe leeren</translation>
    </message>
    <message>
        <source>&amp;Redrive…</source>
        <translation>&amp;Redrive…</translation>
    </message>
    <message>
        <source>Redrive all dead letters of this queue or group</source>
        <translation>Redrive aller Dead Letters dieser Queue oder Gruppe</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>dlo::DecodersDialog</name>
    <message>
        <source>&amp;Treat its output as decrypted, and keep it off the disk</source>
        <translation>&amp;Ausgabe als entschlüsselt behandeln und nicht speichern</translation>
    </message>
    <message>
        <source>Schema file</source>
        <translation>Schemadatei</translation>
    </message>
    <message>
        <source>Schemas (*.proto *.desc *.pb *.binpb *.protoset *.avsc);;All files (*)</source>
        <translation>Schemas (*.proto *.desc *.pb *.binpb *.protoset *.avsc);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Queue decoders</source>
        <translation>Decoder der Queue</translation>
    </message>
    <message>
        <source>A program and its arguments, without a shell</source>
        <translation>Ein Programm und seine Argumente, ohne Shell</translation>
    </message>
    <message>
        <source>Messages from %1</source>
        <translation>Nachrichten aus %1</translation>
    </message>
    <message>
        <source>The editor, filters, columns and fixes decode each payload in this order. A repaired message is encoded again.</source>
        <translation>Editor, Filter, Spalten und Korrekturen dekodieren jede Payload in dieser Reihenfolge. Eine reparierte Nachricht wird wieder kodiert.</translation>
    </message>
    <message>
        <source>&amp;Queue:</source>
        <translation>&amp;Queue:</translation>
    </message>
    <message>
        <source>Decoders:</source>
        <translation>Decoder:</translation>
    </message>
    <message>
        <source>Codec co&amp;mmand:</source>
        <translation>Codec-&amp;Befehl:</translation>
    </message>
    <message>
        <source>Schema &amp;file:</source>
        <translation>Schema&amp;datei:</translation>
    </message>
    <message>
        <source>Message t&amp;ype:</source>
        <translation>Nachrichtent&amp;yp:</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Hinzufügen</translation>
    </message>
    <message>
        <source>&amp;Remove last</source>
        <translation>&amp;Letzten entfernen</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keine Datei</translation>
    </message>
    <message>
        <source>Could not save the decoders: %1</source>
        <translation>Die Decoder konnten nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Needed if the messages name several</source>
        <translation>Nötig, wenn die Nachrichten mehrere nennen</translation>
    </message>
    <message>
        <source>Schema &amp;ID:</source>
        <translation>Schema-&amp;ID:</translation>
    </message>
    <message>
        <source>Needed if the schema has several</source>
        <translation>Nötig, wenn das Schema mehrere enthält</translation>
    </message>
</context>
<context>
    <name>dlo::DecryptionController</name>
    <message>
        <source>Decryption &amp;keys…</source>
        <translation>Sch&amp;lüssel…</translation>
    </message>
    <message>
        <source>Show p&amp;lain text</source>
        <translation>Klarte&amp;xt anzeigen</translation>
    </message>
    <message>
        <source>Key “%1” decrypts this payload. Your edits to the encrypted envelope are still shown.</source>
        <translation>Der Schlüssel „%1“ entschlüsselt diese Payload. Ihre Änderungen am verschlüsselten Envelope werden noch angezeigt.</translation>
    </message>
    <message>
        <source>Showing the plain text discards your edits.</source>
        <translation>Beim Anzeigen des Klartexts werden Ihre Änderungen verworfen.</translation>
    </message>
    <message>
        <source>This payload looks encrypted, but its envelope is damaged or holds other data.</source>
        <translation>Diese Payload sieht verschlüsselt aus, aber ihr Envelope ist beschädigt oder enthält andere Daten.</translation>
    </message>
    <message>
        <source>No key can decrypt it. If it was never encrypted, you can send it unchanged.</source>
        <translation>Kein Schlüssel kann sie entschlüsseln. War sie nie verschlüsselt, können Sie sie unverändert senden.</translation>
    </message>
    <message>
        <source>This payload is encrypted. The broker did not decrypt it, and no key is configured.</source>
        <translation>Diese Payload ist verschlüsselt. Der Broker hat sie nicht entschlüsselt, und es ist kein Schlüssel hinterlegt.</translation>
    </message>
    <message>
        <source>Add the key that the broker used to encrypt it.</source>
        <translation>Fügen Sie den Schlüssel hinzu, mit dem der Broker sie verschlüsselt hat.</translation>
    </message>
    <message>
        <source>This payload is encrypted. Reading keys from the keychain…</source>
        <translation>Diese Payload ist verschlüsselt. Schlüssel werden aus dem Schlüsselbund gelesen…</translation>
    </message>
    <message>
        <source>A system dialog may be waiting for your input.</source>
        <translation>Möglicherweise wartet ein Systemdialog auf Ihre Eingabe.</translation>
    </message>
    <message>
        <source>This payload is encrypted, and the keys could not be read. %1</source>
        <translation>Diese Payload ist verschlüsselt, und die Schlüssel konnten nicht gelesen werden. %1</translation>
    </message>
    <message numerus="yes">
        <source>This payload is encrypted, and none of the %Ln configured key(s) decrypts it.</source>
        <translation>
            <numerusform>Diese Payload ist verschlüsselt, und der hinterlegte Schlüssel passt nicht.</numerusform>
            <numerusform>Diese Payload ist verschlüsselt, und keiner der %Ln hinterlegten Schlüssel passt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Add the key that encrypted it; the queue may have used a different key at the time. No key can decrypt a damaged envelope.</source>
        <translation>Fügen Sie den passenden Schlüssel hinzu; die Queue hatte damals möglicherweise einen anderen. Ein beschädigter Envelope lässt sich mit keinem Schlüssel entschlüsseln.</translation>
    </message>
</context>
<context>
    <name>dlo::DepthFrame</name>
    <message>
        <source>ddd d MMM</source>
        <translation>ddd d. MMM</translation>
    </message>
</context>
<context>
    <name>dlo::DepthLayer</name>
    <message>
        <source>Arrived (solid), redriven (hatched) · peak: %1</source>
        <translation>Eingang (gefüllt), Redrive (schraffiert) · Spitze: %1</translation>
    </message>
    <message>
        <source>Alert &gt; %1</source>
        <translation>Alarm &gt; %1</translation>
    </message>
</context>
<context>
    <name>dlo::DepthPane</name>
    <message>
        <source>Selected: %1</source>
        <translation>Ausgewählt: %1</translation>
    </message>
    <message>
        <source>DLQ depth over time</source>
        <translation>DLQ-Tiefe im Zeitverlauf</translation>
    </message>
    <message>
        <source>Connect to a broker to see DLQ depth over time.</source>
        <translation>Verbinden Sie sich mit einem Broker, um den Verlauf der DLQ-Tiefe zu sehen.</translation>
    </message>
    <message>
        <source>Loading history…</source>
        <translation>Verlauf wird geladen…</translation>
    </message>
    <message>
        <source>(no error text)</source>
        <translation>(kein Fehlertext)</translation>
    </message>
    <message>
        <source>No data yet.</source>
        <translation>Noch keine Daten.</translation>
    </message>
    <message>
        <source>No data from %1. Choose another time range.</source>
        <translation>Keine Daten von %1. Wählen Sie einen anderen Zeitraum.</translation>
    </message>
    <message>
        <source>Showing all of %1</source>
        <translation>Gezeigt wird %1 insgesamt</translation>
    </message>
    <message>
        <source>Recent trend: %1</source>
        <translation>Jüngster Trend: %1</translation>
    </message>
</context>
<context>
    <name>dlo::DepthSaver</name>
    <message>
        <source>depth</source>
        <comment>the name of a file</comment>
        <translation>tiefe</translation>
    </message>
    <message>
        <source>PNG image (*.png)</source>
        <translation>PNG-Bild (*.png)</translation>
    </message>
    <message>
        <source>SVG image (*.svg)</source>
        <translation>SVG-Bild (*.svg)</translation>
    </message>
    <message>
        <source>CSV data (*.csv)</source>
        <translation>CSV-Daten (*.csv)</translation>
    </message>
    <message>
        <source>Save DLQ depth chart</source>
        <translation>Diagramm der DLQ-Tiefe speichern</translation>
    </message>
    <message>
        <source>Could not save %1: unknown file format.</source>
        <translation>%1 konnte nicht gespeichert werden: unbekanntes Dateiformat.</translation>
    </message>
    <message>
        <source>Use the extension .png, .svg or .csv.</source>
        <translation>Verwenden Sie die Endung .png, .svg oder .csv.</translation>
    </message>
    <message>
        <source>Chart saved to %1.</source>
        <translation>Diagramm in %1 gespeichert.</translation>
    </message>
    <message>
        <source>Could not save the chart to %1: %2</source>
        <translation>Das Diagramm konnte nicht in %1 gespeichert werden: %2</translation>
    </message>
    <message>
        <source>Fix the cause, or save elsewhere.</source>
        <translation>Beheben Sie die Ursache oder speichern Sie an einem anderen Ort.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln row(s) saved to %1.</source>
        <translation>
            <numerusform>%Ln Zeile in %1 gespeichert.</numerusform>
            <numerusform>%Ln Zeilen in %1 gespeichert.</numerusform>
        </translation>
    </message>
    <message>
        <source>Could not save the data to %1: %2</source>
        <translation>Die Daten konnten nicht in %1 gespeichert werden: %2</translation>
    </message>
</context>
<context>
    <name>dlo::DepthTools</name>
    <message>
        <source>Arrivals</source>
        <translation>Eingänge</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Speichern…</translation>
    </message>
    <message>
        <source>Log scale</source>
        <translation>Log. Skala</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>Diagramm</translation>
    </message>
    <message>
        <source>Automatic</source>
        <translation>Automatisch</translation>
    </message>
    <message>
        <source>Back to now</source>
        <translation>Zurück zur aktuellen Zeit</translation>
    </message>
    <message>
        <source>Chart options and export</source>
        <translation>Diagrammoptionen und Export</translation>
    </message>
    <message>
        <source>Time range of the chart</source>
        <translation>Zeitraum des Diagramms</translation>
    </message>
    <message numerus="yes">
        <source>%n minute(s)</source>
        <translation>
            <numerusform>%n Minute</numerusform>
            <numerusform>%n Minuten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hour(s)</source>
        <translation>
            <numerusform>%n Stunde</numerusform>
            <numerusform>%n Stunden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n Tag</numerusform>
            <numerusform>%n Tage</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::DetailsView</name>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>Consumer group</source>
        <translation>Consumer-Gruppe</translation>
    </message>
    <message>
        <source>Failed at</source>
        <translation>Fehlgeschlagen am</translation>
    </message>
    <message>
        <source>Enqueued at</source>
        <translation>Eingereiht am</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>Wiederholungen</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>Producer</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>SHA-256</source>
        <translation>SHA-256</translation>
    </message>
    <message>
        <source>Copy: %1</source>
        <translation>Kopieren: %1</translation>
    </message>
    <message>
        <source>%1 (%2 bytes)</source>
        <translation>%1 (%2 Byte)</translation>
    </message>
    <message>
        <source>Expires at</source>
        <translation>Läuft ab am</translation>
    </message>
    <message>
        <source>FIFO group</source>
        <translation>FIFO-Gruppe</translation>
    </message>
    <message>
        <source>Sequence number</source>
        <translation>Sequenznummer</translation>
    </message>
    <message>
        <source>State when read</source>
        <translation>Status beim Lesen</translation>
    </message>
    <message>
        <source>Source queue</source>
        <translation>Quell-Queue</translation>
    </message>
    <message>
        <source>Partition ID</source>
        <translation>Partitions-ID</translation>
    </message>
    <message>
        <source>Transaction ID</source>
        <translation>Transaktions-ID</translation>
    </message>
    <message>
        <source>Message ID</source>
        <translation>Nachrichten-ID</translation>
    </message>
    <message>
        <source>Dead letter ID</source>
        <translation>Dead-Letter-ID</translation>
    </message>
    <message>
        <source>Trace ID</source>
        <translation>Trace-ID</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>Verschlüsselung</translation>
    </message>
    <message>
        <source>Removed by the broker</source>
        <translation>Vom Broker entfernt</translation>
    </message>
    <message>
        <source>In flight (received by a consumer)</source>
        <translation>In Verarbeitung (von einem Consumer empfangen)</translation>
    </message>
    <message>
        <source>Delayed (not yet available)</source>
        <translation>Verzögert (noch nicht verfügbar)</translation>
    </message>
    <message>
        <source>Visible</source>
        <translation>Sichtbar</translation>
    </message>
    <message>
        <source>Not reported</source>
        <translation>Nicht gemeldet</translation>
    </message>
    <message>
        <source>Calculating…</source>
        <translation>Wird berechnet…</translation>
    </message>
    <message>
        <source>Also failed in</source>
        <translation>Auch fehlgeschlagen in</translation>
    </message>
    <message>
        <source>No other consumer group</source>
        <translation>Keiner anderen Consumer-Gruppe</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>Nicht geprüft</translation>
    </message>
    <message>
        <source>%1, and possibly others</source>
        <comment>consumer groups</comment>
        <translation>%1 und möglicherweise weiteren</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Handled by</source>
        <translation>Bearbeitet von</translation>
    </message>
    <message>
        <source>Handled at</source>
        <translation>Bearbeitet am</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Source partition</source>
        <translation>Quellpartition</translation>
    </message>
    <message>
        <source>DLQ partition</source>
        <translation>DLQ-Partition</translation>
    </message>
    <message>
        <source>Source offset</source>
        <translation>Quell-Offset</translation>
    </message>
    <message>
        <source>Redrive ID</source>
        <translation>Redrive-ID</translation>
    </message>
    <message>
        <source>Deduplication ID</source>
        <translation>Deduplizierungs-ID</translation>
    </message>
    <message>
        <source>Receives</source>
        <translation>Empfangsvorgänge</translation>
    </message>
</context>
<context>
    <name>dlo::DiagnosisController</name>
    <message>
        <source>Possibly related: %1</source>
        <translation>Möglicher Zusammenhang: %1</translation>
    </message>
    <message>
        <source>Open healthy messages</source>
        <translation>Intakte Nachrichten öffnen</translation>
    </message>
    <message>
        <source>Messages (*.json *.jsonl *.ndjson);;All files (*)</source>
        <translation>Nachrichten (*.json *.jsonl *.ndjson);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Could not read the healthy messages.</source>
        <translation>Die intakten Nachrichten konnten nicht gelesen werden.</translation>
    </message>
    <message numerus="yes">
        <source>This queue is now compared with %Ln healthy message(s).</source>
        <translation>
            <numerusform>Diese Queue wird jetzt mit %Ln intakten Nachricht verglichen.</numerusform>
            <numerusform>Diese Queue wird jetzt mit %Ln intakten Nachrichten verglichen.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::DiagnosisTr</name>
    <message>
        <source>%1 (limit: %2)</source>
        <translation>%1 (Grenze: %2)</translation>
    </message>
    <message>
        <source>%1 (the payload has %2)</source>
        <translation>%1 (vorhanden ist %2)</translation>
    </message>
    <message>
        <source>%1 at byte %2</source>
        <translation>%1 bei Byte %2</translation>
    </message>
    <message numerus="yes">
        <source>%1, and %Ln more fault(s)</source>
        <translation>
            <numerusform>%1 und %Ln weiterer Fehler</numerusform>
            <numerusform>%1 und %Ln weitere Fehler</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::DiffView</name>
    <message>
        <source>Comparing…</source>
        <translation>Wird verglichen…</translation>
    </message>
    <message>
        <source>Previous change</source>
        <translation>Vorherige Änderung</translation>
    </message>
    <message>
        <source>Next change</source>
        <translation>Nächste Änderung</translation>
    </message>
    <message>
        <source>Side by side</source>
        <translation>Nebeneinander</translation>
    </message>
    <message>
        <source>Inline</source>
        <translation>Einspaltig</translation>
    </message>
    <message>
        <source>Previous change (Shift+F7)</source>
        <translation>Vorherige Änderung (Umschalt+F7)</translation>
    </message>
    <message>
        <source>Next change (F7)</source>
        <translation>Nächste Änderung (F7)</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message>
        <source>Change %1 of %2.</source>
        <translation>Änderung %1 von %2.</translation>
    </message>
    <message>
        <source>After (to be sent)</source>
        <translation>Nachher (wird gesendet)</translation>
    </message>
    <message>
        <source>As stored by the broker</source>
        <translation>Wie vom Broker gespeichert</translation>
    </message>
    <message>
        <source>Inline diff</source>
        <translation>Einspaltiger Vergleich</translation>
    </message>
    <message>
        <source>− removed   + added   ~ whitespace only   → stored differently   × not stored here</source>
        <translation>− entfernt   + hinzugefügt   ~ nur Leerraum   → anders gespeichert   × hier nicht gespeichert</translation>
    </message>
    <message>
        <source>As stored by %1</source>
        <translation>Wie von %1 gespeichert</translation>
    </message>
    <message>
        <source>No edits. The broker will store the payload in a different form.</source>
        <translation>Keine Änderungen. Der Broker speichert die Payload in anderer Form.</translation>
    </message>
    <message>
        <source>No changes. The payload is sent as received.</source>
        <translation>Keine Änderungen. Die Payload wird wie empfangen gesendet.</translation>
    </message>
    <message>
        <source>Too different to compare line by line. Everything from the first to the last difference is shown as removed and added.</source>
        <translation>Zu verschieden für einen zeilenweisen Vergleich. Alles vom ersten bis zum letzten Unterschied erscheint als entfernt und hinzugefügt.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s), whitespace only.</source>
        <translation>
            <numerusform>%Ln Änderung, nur Leerraum.</numerusform>
            <numerusform>%Ln Änderungen, nur Leerraum.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) in whitespace only.</source>
        <translation>
            <numerusform>%Ln Änderung betrifft nur Leerraum.</numerusform>
            <numerusform>%Ln Änderungen betreffen nur Leerraum.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Showing the first %Ln change(s).</source>
        <translation>
            <numerusform>Nur die erste Änderung wird angezeigt.</numerusform>
            <numerusform>Die ersten %Ln Änderungen werden angezeigt.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 does not store payloads exactly as sent.</source>
        <translation>%1 speichert Payloads nicht genau wie gesendet.</translation>
    </message>
    <message>
        <source>Object keys are sorted.</source>
        <translation>Objektschlüssel werden sortiert.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln duplicate key(s) will be dropped; the last occurrence is kept.</source>
        <translation>
            <numerusform>%Ln doppelter Schlüssel entfällt; das letzte Vorkommen bleibt.</numerusform>
            <numerusform>%Ln doppelte Schlüssel entfallen; das letzte Vorkommen bleibt.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is stored as %2.</source>
        <translation>%1 wird als %2 gespeichert.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more number(s) will be rewritten.</source>
        <translation>
            <numerusform>%Ln weitere Zahl wird umgeschrieben.</numerusform>
            <numerusform>%Ln weitere Zahlen werden umgeschrieben.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln string(s) will be escaped differently, with the same characters.</source>
        <translation>
            <numerusform>%Ln String erhält andere Escape-Sequenzen bei gleichen Zeichen.</numerusform>
            <numerusform>%Ln Strings erhalten andere Escape-Sequenzen bei gleichen Zeichen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Changes to masked values are not shown.</source>
        <translation>Änderungen an maskierten Werten werden nicht angezeigt.</translation>
    </message>
    <message>
        <source>The changes are in masked data.</source>
        <translation>Die Änderungen liegen in maskierten Daten.</translation>
    </message>
</context>
<context>
    <name>dlo::DisplayTime</name>
    <message>
        <source>local</source>
        <comment>a time zone</comment>
        <translation>lokal</translation>
    </message>
</context>
<context>
    <name>dlo::DraftController</name>
    <message>
        <source>Keep draft &amp;on current payload</source>
        <translation>Entwur&amp;f auf aktuelle Payload übertragen</translation>
    </message>
    <message>
        <source>&amp;Open draft</source>
        <translation>Entwurf ö&amp;ffnen</translation>
    </message>
    <message>
        <source>Practice drafts are discarded on exit.</source>
        <translation>Übungsentwürfe werden beim Beenden verworfen.</translation>
    </message>
    <message>
        <source>the payload is encrypted on the broker</source>
        <translation>Die Payload ist auf dem Broker verschlüsselt</translation>
    </message>
    <message>
        <source>the queue is encrypted</source>
        <translation>Die Queue ist verschlüsselt</translation>
    </message>
    <message>
        <source>the broker may have decrypted the payload</source>
        <translation>Payload evtl. vom Broker entschlüsselt</translation>
    </message>
    <message>
        <source>Draft discarded on exit: %1.</source>
        <comment>a reason</comment>
        <translation>Entwurf nur bis zum Beenden: %1.</translation>
    </message>
    <message>
        <source>it is larger than %1</source>
        <translation>Er ist größer als %1</translation>
    </message>
    <message>
        <source>another window&apos;s drafts use all the available space</source>
        <translation>Die Entwürfe eines anderen Fensters belegen den gesamten Platz</translation>
    </message>
    <message>
        <source>the drafts file is damaged or from a newer version, and another window is using it</source>
        <translation>Die Entwurfsdatei ist beschädigt oder stammt aus einer neueren Version, und ein anderes Fenster verwendet sie</translation>
    </message>
    <message>
        <source>the drafts file cannot be written (%1)</source>
        <translation>Die Entwurfsdatei kann nicht geschrieben werden (%1)</translation>
    </message>
    <message>
        <source>This message has failed before. Your draft from %1 is still available.</source>
        <translation>Diese Nachricht ist schon einmal fehlgeschlagen. Ihr Entwurf vom %1 ist noch vorhanden.</translation>
    </message>
    <message>
        <source>It has not been sent.</source>
        <translation>Er wurde nicht gesendet.</translation>
    </message>
    <message>
        <source>Could not read the draft of this message.</source>
        <translation>Der Entwurf dieser Nachricht konnte nicht gelesen werden.</translation>
    </message>
    <message>
        <source>It is still listed under “Drafts”. Editing the payload replaces it.</source>
        <translation>Er steht weiterhin unter „Entwürfe“. Wenn Sie die Payload bearbeiten, wird er ersetzt.</translation>
    </message>
    <message>
        <source>&amp;Discard draft and use current payload</source>
        <translation>Ent&amp;wurf verwerfen, aktuelle Payload verwenden</translation>
    </message>
    <message>
        <source>&amp;Discard draft</source>
        <translation>Ent&amp;wurf verwerfen</translation>
    </message>
    <message>
        <source>Restored your draft from %1. The payload has since changed on the broker.</source>
        <translation>Entwurf vom %1 wiederhergestellt. Die Payload hat sich seitdem auf dem Broker geändert.</translation>
    </message>
    <message>
        <source>The payload has changed on the broker since you started editing.</source>
        <translation>Die Payload hat sich seit Beginn der Bearbeitung auf dem Broker geändert.</translation>
    </message>
    <message>
        <source>Your draft is compared with the previous payload. Nothing has been sent.</source>
        <translation>Ihr Entwurf wird mit der vorherigen Payload verglichen. Es wurde nichts gesendet.</translation>
    </message>
    <message>
        <source>Restored your draft from %1.</source>
        <translation>Entwurf vom %1 wiederhergestellt.</translation>
    </message>
    <message>
        <source>The draft cannot be encoded as a payload.</source>
        <translation>Der Entwurf lässt sich nicht als Payload kodieren.</translation>
    </message>
    <message>
        <source>Correct it first so that no edits are lost.</source>
        <translation>Korrigieren Sie ihn zuerst, damit keine Änderungen verloren gehen.</translation>
    </message>
    <message>
        <source>decrypted text and codec output are not saved</source>
        <translation>entschlüsselter Text und Codec-Ausgaben werden nicht gespeichert</translation>
    </message>
    <message>
        <source>Edits do not change the file. Save the fix to keep it.</source>
        <translation>Änderungen betreffen nicht die Datei. Speichern Sie die Korrektur, um sie zu behalten.</translation>
    </message>
</context>
<context>
    <name>dlo::DraftsDialog</name>
    <message>
        <source>&amp;Open</source>
        <translation>Ö&amp;ffnen</translation>
    </message>
    <message>
        <source>&amp;Save to file…</source>
        <translation>In &amp;Datei speichern…</translation>
    </message>
    <message>
        <source>&amp;Delete…</source>
        <translation>&amp;Löschen…</translation>
    </message>
    <message>
        <source>Drafts</source>
        <translation>Entwürfe</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>Not copied: the payload is not text.</source>
        <translation>Nicht kopiert: Die Payload ist kein Text.</translation>
    </message>
    <message>
        <source>Save it to a file instead.</source>
        <translation>Speichern Sie sie stattdessen in einer Datei.</translation>
    </message>
    <message>
        <source>Saved as %1.</source>
        <translation>Gespeichert als %1.</translation>
    </message>
    <message>
        <source>Not saved: %1</source>
        <translation>Nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>It stays in the list until you delete it.</source>
        <translation>Er bleibt in der Liste, bis Sie ihn löschen.</translation>
    </message>
    <message>
        <source>Copy &amp;payload</source>
        <translation>Payload &amp;kopieren</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Still in DLQ</source>
        <translation>Noch in der DLQ</translation>
    </message>
    <message>
        <source>Drafts are unsent edits. They are kept until you send, revert or delete them.</source>
        <translation>Entwürfe sind nicht gesendete Änderungen. Sie bleiben erhalten, bis Sie sie senden, zurücksetzen oder löschen.</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>Unknown (not loaded)</source>
        <translation>Unbekannt (nicht geladen)</translation>
    </message>
    <message>
        <source>Unknown (not connected)</source>
        <translation>Unbekannt (nicht verbunden)</translation>
    </message>
    <message>
        <source>(removed connection)</source>
        <translation>(entfernte Verbindung)</translation>
    </message>
    <message>
        <source>%1 (not saved)</source>
        <translation>%1 (nicht gespeichert)</translation>
    </message>
    <message>
        <source>No drafts. Edit a payload to create one.</source>
        <translation>Keine Entwürfe. Bearbeiten Sie eine Payload, um einen zu erstellen.</translation>
    </message>
    <message>
        <source>The message is no longer in the DLQ. You can still copy or save the draft.</source>
        <translation>Die Nachricht ist nicht mehr in der DLQ. Sie können den Entwurf noch kopieren oder speichern.</translation>
    </message>
    <message>
        <source>Open the message with this draft</source>
        <translation>Nachricht mit diesem Entwurf öffnen</translation>
    </message>
    <message>
        <source>Payload copied to the clipboard (%1).</source>
        <translation>Payload in die Zwischenablage kopiert (%1).</translation>
    </message>
    <message>
        <source>Save draft payload</source>
        <translation>Payload des Entwurfs speichern</translation>
    </message>
    <message>
        <source>This draft no longer exists. It was sent or discarded in another window.</source>
        <translation>Dieser Entwurf existiert nicht mehr. Er wurde in einem anderen Fenster gesendet oder verworfen.</translation>
    </message>
    <message>
        <source>Could not read this draft. %1</source>
        <translation>Dieser Entwurf konnte nicht gelesen werden. %1</translation>
    </message>
    <message>
        <source>Delete draft?</source>
        <translation>Entwurf löschen?</translation>
    </message>
    <message>
        <source>The draft from %1 cannot be restored. The message in the DLQ is not affected.</source>
        <translation>Der Entwurf vom %1 kann nicht wiederhergestellt werden. Die Nachricht in der DLQ bleibt unverändert.</translation>
    </message>
    <message>
        <source>&amp;Delete draft</source>
        <translation>Entwurf &amp;löschen</translation>
    </message>
    <message>
        <source>Edited (%1)</source>
        <comment>a time zone</comment>
        <translation>Bearbeitet (%1)</translation>
    </message>
</context>
<context>
    <name>dlo::DraftsNotice</name>
    <message>
        <source>No space is left for drafts.</source>
        <translation>Für Entwürfe ist kein Platz mehr frei.</translation>
    </message>
    <message>
        <source>Cannot save drafts: the drafts file is damaged or from a newer version, and another window is using it.</source>
        <translation>Entwürfe können nicht gespeichert werden: Die Entwurfsdatei ist beschädigt oder stammt aus einer neueren Version, und ein anderes Fenster verwendet sie.</translation>
    </message>
    <message>
        <source>Cannot save drafts. %1</source>
        <translation>Entwürfe können nicht gespeichert werden. %1</translation>
    </message>
    <message>
        <source>Your edits will be lost on exit. Drafts file: %1</source>
        <translation>Ihre Änderungen gehen beim Beenden verloren. Entwurfsdatei: %1</translation>
    </message>
    <message>
        <source>The drafts file is from a newer version of Dead Letter Office.</source>
        <translation>Die Entwurfsdatei stammt aus einer neueren Version von Dead Letter Office.</translation>
    </message>
    <message>
        <source>The drafts file belongs to another application.</source>
        <translation>Die Entwurfsdatei gehört zu einer anderen Anwendung.</translation>
    </message>
    <message>
        <source>The drafts file is damaged.</source>
        <translation>Die Entwurfsdatei ist beschädigt.</translation>
    </message>
    <message>
        <source>A new file was created. The old one is kept as %1.</source>
        <translation>Eine neue Datei wurde angelegt. Die alte bleibt als %1 erhalten.</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>a dead letter; a date</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message numerus="yes">
        <source>Deleted the %Ln oldest draft(s) to free up space.</source>
        <translation>
            <numerusform>Der älteste Entwurf wurde gelöscht, um Platz zu schaffen.</numerusform>
            <numerusform>Die %Ln ältesten Entwürfe wurden gelöscht, um Platz zu schaffen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Deleted %Ln draft(s) from disk because the broker encrypts the payload(s).</source>
        <translation>
            <numerusform>%Ln Entwurf wurde vom Datenträger gelöscht, da der Broker die Payload verschlüsselt.</numerusform>
            <numerusform>%Ln Entwürfe wurden vom Datenträger gelöscht, da der Broker die Payloads verschlüsselt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Your edits are kept only until you exit.</source>
        <translation>Ihre Änderungen bleiben nur bis zum Beenden erhalten.</translation>
    </message>
    <message>
        <source>You can copy or save the draft under “Drafts”.</source>
        <translation>Sie können den Entwurf unter „Entwürfe“ kopieren oder speichern.</translation>
    </message>
    <message>
        <source>The message for this draft is no longer in the DLQ. It may have been redriven or deleted.</source>
        <translation>Die Nachricht zu diesem Entwurf ist nicht mehr in der DLQ. Sie wurde möglicherweise erneut gesendet oder gelöscht.</translation>
    </message>
</context>
<context>
    <name>dlo::DryRunView</name>
    <message>
        <source>Dry run: %1</source>
        <translation>Probelauf: %1</translation>
    </message>
    <message>
        <source>Dry run: %1 of %2 checked…</source>
        <translation>Probelauf: %1 von %2 geprüft…</translation>
    </message>
    <message>
        <source>Dry run stopped: the plan file has changed or cannot be read. Open it again.</source>
        <translation>Probelauf gestoppt: Die Plandatei wurde geändert oder ist nicht lesbar. Öffnen Sie sie erneut.</translation>
    </message>
    <message>
        <source>Dry run stopped: the connection is closed.</source>
        <translation>Probelauf gestoppt: Die Verbindung ist getrennt.</translation>
    </message>
    <message>
        <source>Dry run stopped.</source>
        <translation>Probelauf gestoppt.</translation>
    </message>
    <message>
        <source>Nothing was sent. The broker may still reject messages in the real run.</source>
        <translation>Es wurde nichts gesendet. Im echten Lauf kann der Broker Nachrichten trotzdem ablehnen.</translation>
    </message>
    <message>
        <source>Messages that are left out</source>
        <translation>Ausgelassene Nachrichten</translation>
    </message>
    <message numerus="yes">
        <source>%Ln similar message(s) left alone: the fix does not match.</source>
        <translation>
            <numerusform>%Ln ähnliche Nachricht ausgelassen: Die Korrektur passt nicht.</numerusform>
            <numerusform>%Ln ähnliche Nachrichten ausgelassen: Die Korrektur passt nicht.</numerusform>
        </translation>
    </message>
    <message>
        <source>Dry run pending</source>
        <translation>Probelauf steht aus</translation>
    </message>
    <message numerus="yes">
        <source>Dry run: %1 ready, with %Ln warning(s).</source>
        <translation>
            <numerusform>Probelauf: %1 bereit, mit %Ln Warnung.</numerusform>
            <numerusform>Probelauf: %1 bereit, mit %Ln Warnungen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Dry run passed: %1 ready.</source>
        <translation>Probelauf bestanden: %1 bereit.</translation>
    </message>
</context>
<context>
    <name>dlo::DurationField</name>
    <message>
        <source>%1, unit</source>
        <comment>name of a field</comment>
        <translation>%1, Einheit</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>Sekunden</translation>
    </message>
    <message>
        <source>minutes</source>
        <translation>Minuten</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>Stunden</translation>
    </message>
    <message>
        <source>days</source>
        <translation>Tage</translation>
    </message>
</context>
<context>
    <name>dlo::EditCommands</name>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>Undo the last edit</source>
        <translation>Die letzte Änderung rückgängig machen</translation>
    </message>
    <message>
        <source>There is nothing to undo here.</source>
        <translation>Hier gibt es nichts rückgängig zu machen.</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>Wieder&amp;herstellen</translation>
    </message>
    <message>
        <source>Redo the last undone edit</source>
        <translation>Die zuletzt rückgängig gemachte Änderung wiederherstellen</translation>
    </message>
    <message>
        <source>There is nothing to redo here.</source>
        <translation>Hier gibt es nichts wiederherzustellen.</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>&amp;Ausschneiden</translation>
    </message>
    <message>
        <source>Move the selection to the clipboard</source>
        <translation>Die Auswahl in die Zwischenablage verschieben</translation>
    </message>
    <message>
        <source>No editable text is selected.</source>
        <translation>Es ist kein bearbeitbarer Text ausgewählt.</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>Copy the selection to the clipboard</source>
        <translation>Die Auswahl in die Zwischenablage kopieren</translation>
    </message>
    <message>
        <source>Nothing is selected.</source>
        <translation>Es ist nichts ausgewählt.</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>&amp;Einfügen</translation>
    </message>
    <message>
        <source>Insert the text from the clipboard</source>
        <translation>Den Text aus der Zwischenablage einfügen</translation>
    </message>
    <message>
        <source>The focus is not in editable text.</source>
        <translation>Der Fokus liegt nicht in bearbeitbarem Text.</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>Alles a&amp;uswählen</translation>
    </message>
    <message>
        <source>Select all text or all rows</source>
        <translation>Den ganzen Text oder alle Zeilen auswählen</translation>
    </message>
    <message>
        <source>There is nothing to select here.</source>
        <translation>Hier gibt es nichts auszuwählen.</translation>
    </message>
</context>
<context>
    <name>dlo::EditorActions</name>
    <message>
        <source>&amp;Find…</source>
        <translation>&amp;Suchen…</translation>
    </message>
    <message>
        <source>Find &amp;next</source>
        <translation>&amp;Weitersuchen</translation>
    </message>
    <message>
        <source>&amp;Go to line or JSON Pointer…</source>
        <translation>&amp;Gehe zu Zeile oder JSON Pointer…</translation>
    </message>
    <message>
        <source>Copy &amp;JSON Pointer</source>
        <translation>&amp;JSON Pointer kopieren</translation>
    </message>
    <message>
        <source>Next pro&amp;blem</source>
        <translation>&amp;Nächstes Problem</translation>
    </message>
    <message>
        <source>Previous problem</source>
        <translation>Vorheriges Problem</translation>
    </message>
    <message>
        <source>F&amp;old</source>
        <translation>E&amp;inklappen</translation>
    </message>
    <message>
        <source>Fold all</source>
        <translation>Alles einklappen</translation>
    </message>
    <message>
        <source>Unfold all</source>
        <translation>Alles ausklappen</translation>
    </message>
    <message>
        <source>&amp;Wrap long lines</source>
        <translation>Lange Zeilen u&amp;mbrechen</translation>
    </message>
    <message>
        <source>R&amp;eplace…</source>
        <translation>&amp;Ersetzen…</translation>
    </message>
    <message>
        <source>Find pre&amp;vious</source>
        <translation>Rü&amp;ckwärts suchen</translation>
    </message>
    <message>
        <source>Go to &amp;matching bracket</source>
        <translation>Gehe zur &amp;passenden Klammer</translation>
    </message>
    <message>
        <source>Unfol&amp;d</source>
        <translation>A&amp;usklappen</translation>
    </message>
    <message>
        <source>S&amp;how invisible characters</source>
        <translation>Unsicht&amp;bare Zeichen anzeigen</translation>
    </message>
    <message>
        <source>&amp;Increase font size</source>
        <translation>Schrift &amp;vergrößern</translation>
    </message>
    <message>
        <source>Decrease font &amp;size</source>
        <translation>Schri&amp;ft verkleinern</translation>
    </message>
    <message>
        <source>Reset font si&amp;ze</source>
        <translation>Schriftgröße &amp;zurücksetzen</translation>
    </message>
    <message>
        <source>Format JSON</source>
        <translation>JSON formatieren</translation>
    </message>
</context>
<context>
    <name>dlo::EffectsView</name>
    <message>
        <source>No side effects.</source>
        <translation>Keine Nebeneffekte.</translation>
    </message>
    <message numerus="yes">
        <source>Leave out %Ln message(s)</source>
        <translation>
            <numerusform>%Ln Nachricht auslassen</numerusform>
            <numerusform>%Ln Nachrichten auslassen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln note(s)</source>
        <translation>
            <numerusform>%Ln Hinweis</numerusform>
            <numerusform>%Ln Hinweise</numerusform>
        </translation>
    </message>
    <message>
        <source>Accept mapping</source>
        <translation>Zuordnung übernehmen</translation>
    </message>
</context>
<context>
    <name>dlo::EnvironmentLabel</name>
    <message>
        <source>file</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>development</source>
        <translation>Entwicklung</translation>
    </message>
    <message>
        <source>staging</source>
        <translation>Staging</translation>
    </message>
    <message>
        <source>production</source>
        <translation>Produktion</translation>
    </message>
</context>
<context>
    <name>dlo::ExpiryNotice</name>
    <message numerus="yes">
        <source>%Ln message(s) expire within 24 hours, the first at %1.</source>
        <translation>
            <numerusform>%Ln Nachricht läuft innerhalb von 24 Stunden ab (%1).</numerusform>
            <numerusform>%Ln Nachrichten laufen innerhalb von 24 Stunden ab (erste: %1).</numerusform>
        </translation>
    </message>
    <message>
        <source>Time left: about %1. The broker deletes expired messages, so export or republish them first.</source>
        <translation>Restzeit: etwa %1. Der Broker löscht abgelaufene Nachrichten. Vorher exportieren oder neu veröffentlichen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln open message(s) are past their retention or reach it within 24 hours.</source>
        <translation>
            <numerusform>%Ln offene Nachricht hat ihre Aufbewahrungsfrist überschritten oder erreicht sie innerhalb von 24 Stunden.</numerusform>
            <numerusform>%Ln offene Nachrichten haben ihre Aufbewahrungsfrist überschritten oder erreichen sie innerhalb von 24 Stunden.</numerusform>
        </translation>
    </message>
    <message>
        <source>The broker may delete them at any moment, so export or republish them now.</source>
        <translation>Der Broker kann sie jederzeit löschen. Exportieren Sie sie jetzt oder veröffentlichen Sie sie neu.</translation>
    </message>
</context>
<context>
    <name>dlo::ExportController</name>
    <message>
        <source>No connection is open.</source>
        <translation>Keine Verbindung geöffnet.</translation>
    </message>
    <message>
        <source>The message list is empty.</source>
        <translation>Die Nachrichtenliste ist leer.</translation>
    </message>
</context>
<context>
    <name>dlo::ExportDialog</name>
    <message>
        <source>E&amp;xport</source>
        <translation>E&amp;xportieren</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Stopping…</source>
        <translation>Wird gestoppt…</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Schließen</translation>
    </message>
    <message>
        <source>&amp;File:</source>
        <translation>&amp;Datei:</translation>
    </message>
    <message>
        <source>…</source>
        <translation>…</translation>
    </message>
    <message>
        <source>Choose a file</source>
        <translation>Datei auswählen</translation>
    </message>
    <message>
        <source>Complete messages (&amp;JSONL)</source>
        <translation>Vollständige Nachrichten (&amp;JSONL)</translation>
    </message>
    <message>
        <source>&amp;Table (CSV)</source>
        <translation>&amp;Tabelle (CSV)</translation>
    </message>
    <message>
        <source>&amp;Include decrypted payloads</source>
        <translation>Entschlüsselte &amp;Payloads einschließen</translation>
    </message>
    <message>
        <source>&amp;Replace the existing file</source>
        <translation>Vorhandene Datei &amp;ersetzen</translation>
    </message>
    <message>
        <source>Export messages</source>
        <translation>Nachrichten exportieren</translation>
    </message>
    <message>
        <source>The list was not fully loaded when this dialog opened. The broker may have more messages.</source>
        <translation>Die Liste war beim Öffnen dieses Dialogs nicht vollständig geladen. Der Broker hat möglicherweise weitere Nachrichten.</translation>
    </message>
    <message>
        <source>Unreadable rows in the broker&apos;s response (not in the list): %1.</source>
        <translation>Unlesbare Zeilen in der Antwort des Brokers (nicht in der Liste): %1.</translation>
    </message>
    <message>
        <source>Choose a file.</source>
        <translation>Wählen Sie eine Datei aus.</translation>
    </message>
    <message>
        <source>St&amp;op</source>
        <translation>&amp;Stoppen</translation>
    </message>
    <message>
        <source>&amp;Selected messages (none)</source>
        <translation>Aus&amp;gewählte Nachrichten (keine)</translation>
    </message>
    <message>
        <source>&amp;Selected messages (%1)</source>
        <translation>Aus&amp;gewählte Nachrichten (%1)</translation>
    </message>
    <message>
        <source>&amp;All messages in the list (%1)</source>
        <translation>&amp;Alle Nachrichten der Liste (%1)</translation>
    </message>
    <message>
        <source>&amp;All messages matching the filter (%1)</source>
        <translation>&amp;Alle Treffer des Filters (%1)</translation>
    </message>
    <message>
        <source>These payloads are stored encrypted and would be exported as plain text</source>
        <translation>Diese Payloads sind verschlüsselt gespeichert und würden im Klartext exportiert</translation>
    </message>
    <message>
        <source>Scope</source>
        <translation>Umfang</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>Format</translation>
    </message>
    <message>
        <source>Choose where to save the file</source>
        <translation>Speicherort der Datei auswählen</translation>
    </message>
    <message>
        <source>Export progress</source>
        <translation>Exportfortschritt</translation>
    </message>
    <message>
        <source>&amp;All dead letters of %1 (%2)</source>
        <translation>&amp;Alle Dead Letters von %1 (%2)</translation>
    </message>
    <message>
        <source>Masking rules do not apply: the file will contain the real values.</source>
        <translation>Maskierungsregeln gelten nicht: Die Datei enthält die echten Werte.</translation>
    </message>
    <message>
        <source>I&amp;ncident file, for a colleague</source>
        <translation>&amp;Vorfallsdatei für das Team</translation>
    </message>
    <message>
        <source>&amp;Mask personal data</source>
        <translation>Personenbezogene Daten &amp;maskieren</translation>
    </message>
</context>
<context>
    <name>dlo::FailedChip</name>
    <message>
        <source>Failed %1</source>
        <comment>a range of time: 09:40 to 09:55</comment>
        <translation>Fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Only messages known to have failed in this time range are shown. Click to clear</source>
        <translation>Zeigt nur Nachrichten, die nachweislich in diesem Zeitraum fehlgeschlagen sind. Zum Aufheben klicken</translation>
    </message>
    <message>
        <source>%1: clear time range</source>
        <comment>which letters are shown</comment>
        <translation>%1: Zeitraum aufheben</translation>
    </message>
    <message>
        <source>First sent %1</source>
        <translation>Zuerst gesendet %1</translation>
    </message>
    <message numerus="yes">
        <source>Last %Ln in queue order</source>
        <translation>
            <numerusform>Letzte %Ln der Queue</numerusform>
            <numerusform>Letzte %Ln der Queue</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. Click to clear</source>
        <comment>a filter</comment>
        <translation>%1. Zum Entfernen klicken</translation>
    </message>
    <message>
        <source>%1: remove from the filter</source>
        <translation>%1: aus dem Filter entfernen</translation>
    </message>
</context>
<context>
    <name>dlo::FailureOptionsForm</name>
    <message>
        <source>&amp;Keep failure headers and wrappers when redriving</source>
        <translation>Fehler-Header und Wrapper beim Redrive &amp;beibehalten</translation>
    </message>
    <message>
        <source>Custom failure mapping</source>
        <translation>Eigene Fehlerzuordnung</translation>
    </message>
    <message>
        <source>By default, a redrive strips failure headers and unwraps the original message.</source>
        <translation>Standardmäßig entfernt ein Redrive die Fehler-Header und entpackt die ursprüngliche Nachricht.</translation>
    </message>
    <message>
        <source>Custom &amp;mapping:</source>
        <translation>Eigene &amp;Zuordnung:</translation>
    </message>
    <message>
        <source>One “field = source” per line. A source is a header name or a JSON Pointer into the payload. Fields: %1.</source>
        <translation>Ein „Feld = Quelle“ pro Zeile. Eine Quelle ist ein Header-Name oder ein JSON Pointer in die Payload. Felder: %1.</translation>
    </message>
    <message>
        <source>Failure mapping: %1</source>
        <translation>Fehlerzuordnung: %1</translation>
    </message>
    <message>
        <source>Failure reasons from the broker and common frameworks are detected automatically. Add a mapping if your consumers use their own format.</source>
        <translation>Fehlergründe des Brokers und gängiger Frameworks werden automatisch erkannt. Fügen Sie eine Zuordnung hinzu, wenn Ihre Consumer ein eigenes Format verwenden.</translation>
    </message>
</context>
<context>
    <name>dlo::FailureView</name>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Exception type</source>
        <translation>Exception-Typ</translation>
    </message>
    <message>
        <source>Failed at</source>
        <translation>Fehlgeschlagen am</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>Herkunft</translation>
    </message>
    <message>
        <source>Reported by</source>
        <translation>Gemeldet von</translation>
    </message>
    <message>
        <source>Original message</source>
        <translation>Originalnachricht</translation>
    </message>
    <message>
        <source>Failure details</source>
        <translation>Fehlerdetails</translation>
    </message>
    <message>
        <source>Stack trace</source>
        <translation>Stacktrace</translation>
    </message>
    <message>
        <source>Copy the whole stack trace</source>
        <translation>Den ganzen Stacktrace kopieren</translation>
    </message>
    <message>
        <source>At %1. To edit it, use “Decode” on the Payload tab.</source>
        <comment>a JSON Pointer</comment>
        <translation>Unter %1. Zum Bearbeiten wählen Sie „Dekodieren“ im Tab „Payload“.</translation>
    </message>
    <message>
        <source>At %1.</source>
        <comment>a JSON Pointer</comment>
        <translation>Unter %1.</translation>
    </message>
    <message>
        <source>Stack trace (truncated; copy it to see all of it)</source>
        <translation>Stacktrace (gekürzt; die Kopie ist vollständig)</translation>
    </message>
    <message>
        <source>Task</source>
        <translation>Task</translation>
    </message>
    <message>
        <source>Task due</source>
        <translation>Task fällig</translation>
    </message>
    <message>
        <source>Task expiry</source>
        <translation>Task-Ablauf</translation>
    </message>
    <message>
        <source>Redriven</source>
        <translation>Zurückgeführt</translation>
    </message>
    <message>
        <source>Deliveries left</source>
        <translation>Restzustellungen</translation>
    </message>
    <message>
        <source>Duplicates</source>
        <translation>Duplikate</translation>
    </message>
    <message>
        <source>Dead-lettered</source>
        <translation>Dead-Lettering</translation>
    </message>
    <message>
        <source>%1. The broker drops the message when none are left.</source>
        <translation>%1. Danach verwirft der Broker die Nachricht.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln time(s)</source>
        <translation>
            <numerusform>%Ln-mal</numerusform>
            <numerusform>%Ln-mal</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 identical messages</source>
        <translation>%1 von %2 identischen Nachrichten</translation>
    </message>
    <message>
        <source>rejected by a consumer</source>
        <translation>von einem Consumer abgelehnt</translation>
    </message>
    <message>
        <source>expired (TTL)</source>
        <translation>abgelaufen (TTL)</translation>
    </message>
    <message>
        <source>queue length limit exceeded</source>
        <translation>Längenlimit der Queue überschritten</translation>
    </message>
    <message>
        <source>delivery limit exceeded</source>
        <translation>Zustelllimit überschritten</translation>
    </message>
    <message>
        <source>first at %1</source>
        <translation>zuerst am %1</translation>
    </message>
    <message>
        <source>Default exchange</source>
        <translation>Standard-Exchange</translation>
    </message>
    <message>
        <source>Exchange %1</source>
        <translation>Exchange %1</translation>
    </message>
    <message>
        <source>routing key %1</source>
        <translation>Routing-Key %1</translation>
    </message>
    <message>
        <source>Expired at %1. Workers will discard the task unless you change its “expires” header.</source>
        <translation>Abgelaufen am %1. Worker verwerfen den Task, wenn Sie seinen Header „expires“ nicht ändern.</translation>
    </message>
</context>
<context>
    <name>dlo::FidelityView</name>
    <message>
        <source>Differences from the original</source>
        <translation>Abweichungen vom Original</translation>
    </message>
    <message>
        <source>Property</source>
        <translation>Eigenschaft</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Sho&amp;w differences…</source>
        <translation>Ab&amp;weichungen…</translation>
    </message>
    <message>
        <source>Show how and why the delivered message differs from the original</source>
        <translation>Anzeigen, wie und warum die zugestellte Nachricht vom Original abweicht</translation>
    </message>
    <message>
        <source>None. The message arrives unchanged.</source>
        <translation>Keine. Die Nachricht kommt unverändert an.</translation>
    </message>
    <message>
        <source>Consumers receive a new message, not the dead letter itself.</source>
        <translation>Consumer erhalten eine neue Nachricht, nicht den Dead Letter selbst.</translation>
    </message>
    <message>
        <source>Deduplication ID (FIFO)</source>
        <translation>Deduplizierungs-ID (FIFO)</translation>
    </message>
</context>
<context>
    <name>dlo::FieldsModel</name>
    <message>
        <source>number</source>
        <translation>Zahl</translation>
    </message>
    <message>
        <source>boolean</source>
        <translation>Boolean</translation>
    </message>
    <message>
        <source>empty object</source>
        <translation>leeres Objekt</translation>
    </message>
    <message>
        <source>JSON Pointer</source>
        <translation>JSON Pointer</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>string</source>
        <translation>String</translation>
    </message>
    <message>
        <source>empty array</source>
        <translation>leeres Array</translation>
    </message>
    <message>
        <source>(root)</source>
        <translation>(Wurzel)</translation>
    </message>
</context>
<context>
    <name>dlo::FieldsView</name>
    <message>
        <source>Copy &amp;pointer</source>
        <translation>&amp;Pointer kopieren</translation>
    </message>
    <message>
        <source>&amp;Copy value</source>
        <translation>&amp;Wert kopieren</translation>
    </message>
    <message>
        <source>&amp;Show in JSON</source>
        <translation>In &amp;JSON anzeigen</translation>
    </message>
    <message>
        <source>Filter fields</source>
        <translation>Felder filtern</translation>
    </message>
    <message>
        <source>Filter by pointer or value</source>
        <translation>Nach Pointer oder Wert filtern</translation>
    </message>
    <message>
        <source>Payload fields</source>
        <translation>Payload-Felder</translation>
    </message>
    <message>
        <source>Loading fields…</source>
        <translation>Felder werden geladen…</translation>
    </message>
    <message>
        <source>The payload is too large to list its fields. Use the JSON or Hex view.</source>
        <translation>Die Payload ist zu groß für die Feldliste. Verwenden Sie die JSON- oder Hex-Ansicht.</translation>
    </message>
    <message>
        <source>No fields: the payload is not valid JSON. %1</source>
        <translation>Keine Felder: Die Payload ist kein gültiges JSON. %1</translation>
    </message>
    <message>
        <source>Showing the first %1 of %2 fields. Filter by pointer or value to find the rest.</source>
        <translation>Die ersten %1 von %2 Feldern. Filtern Sie nach Pointer oder Wert, um weitere zu finden.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln field(s)</source>
        <translation>
            <numerusform>%1 von %Ln Feld</numerusform>
            <numerusform>%1 von %Ln Feldern</numerusform>
        </translation>
    </message>
    <message>
        <source>Not changed: the value must be valid JSON, with strings in quotes. %1</source>
        <translation>Nicht geändert: Der Wert muss gültiges JSON sein, Strings in Anführungszeichen. %1</translation>
    </message>
    <message>
        <source>Not changed: the payload is still loading. Try again in a moment.</source>
        <translation>Nicht geändert: Die Payload wird noch geladen. Versuchen Sie es gleich erneut.</translation>
    </message>
</context>
<context>
    <name>dlo::FileController</name>
    <message>
        <source>Open incident or e&amp;xport…</source>
        <translation>Vorfall oder E&amp;xport öffnen…</translation>
    </message>
    <message>
        <source>Search, group and edit the messages of a file, without a broker</source>
        <translation>Die Nachrichten einer Datei ohne Broker durchsuchen, gruppieren und bearbeiten</translation>
    </message>
    <message>
        <source>Open incident or export</source>
        <translation>Vorfall oder Export öffnen</translation>
    </message>
    <message>
        <source>Incidents and messages (*.jsonl *.json *.ndjson);;All files (*)</source>
        <translation>Vorfälle und Nachrichten (*.jsonl *.json *.ndjson);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>%1 wird gelesen…</translation>
    </message>
    <message>
        <source>Could not open the file.</source>
        <translation>Die Datei konnte nicht geöffnet werden.</translation>
    </message>
    <message>
        <source>The file is truncated, so messages may be missing.</source>
        <translation>Die Datei ist abgeschnitten, es können Nachrichten fehlen.</translation>
    </message>
    <message>
        <source>The file was modified after it was saved.</source>
        <translation>Die Datei wurde nach dem Speichern verändert.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln line(s) could not be read.</source>
        <translation>
            <numerusform>%Ln Zeile konnte nicht gelesen werden.</numerusform>
            <numerusform>%Ln Zeilen konnten nicht gelesen werden.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::FileField</name>
    <message>
        <source>…</source>
        <translation>…</translation>
    </message>
    <message>
        <source>Choose a file</source>
        <translation>Datei auswählen</translation>
    </message>
    <message>
        <source>Choose a file: %1</source>
        <translation>Datei auswählen: %1</translation>
    </message>
    <message>
        <source>No file</source>
        <translation>Keine Datei</translation>
    </message>
</context>
<context>
    <name>dlo::FileWorkDialog</name>
    <message>
        <source>Stopping…</source>
        <translation>Wird gestoppt…</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>S&amp;chließen</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation>S&amp;toppen</translation>
    </message>
</context>
<context>
    <name>dlo::FilterBar</name>
    <message>
        <source>Message filter</source>
        <translation>Nachrichtenfilter</translation>
    </message>
    <message>
        <source>Filter messages (Ctrl+F or /). Plain text matches errors, IDs, names, headers and payloads.
queue:  group:  partition:  error:  header:  payload:  id:  trace:  size:&gt;1MB  retries:&gt;=3  failed:today  failed:2h  expires:24h
/customer/id = 17  $.items[*].sku = &quot;A&quot;  ~&quot;regular expression&quot;  and  or  not  ( )</source>
        <translation>Nachrichten filtern (Strg+F oder /). Freitext wird in Fehlern, IDs, Namen, Headern und Payloads gesucht.
queue:  group:  partition:  error:  header:  payload:  id:  trace:  size:&gt;1MB  retries:&gt;=3  failed:today  failed:2h  expires:24h
/customer/id = 17  $.items[*].sku = &quot;A&quot;  ~&quot;regulärer Ausdruck&quot;  and  or  not  ( )</translation>
    </message>
    <message>
        <source>queue:a,b matches either; -queue:a excludes. Put pasted text in quotes, or press Shift+Enter.</source>
        <translation>queue:a,b findet beide; -queue:a schließt aus. Setzen Sie eingefügten Text in Anführungszeichen oder drücken Sie Umschalt+Eingabe.</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
</context>
<context>
    <name>dlo::FilterMenu</name>
    <message>
        <source>Re&amp;name</source>
        <translation>&amp;Umbenennen</translation>
    </message>
    <message>
        <source>Saved and recent filters (Alt+Down in the filter field)</source>
        <translation>Gespeicherte und letzte Filter (Alt+Runter im Filterfeld)</translation>
    </message>
    <message>
        <source>Saved and recent filters</source>
        <translation>Gespeicherte und letzte Filter</translation>
    </message>
    <message>
        <source>No saved filters</source>
        <translation>Keine gespeicherten Filter</translation>
    </message>
    <message>
        <source>&amp;Save filter…</source>
        <translation>Filter &amp;speichern…</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>Recent &amp;filters</source>
        <translation>&amp;Letzte Filter</translation>
    </message>
    <message>
        <source>&amp;Clear history</source>
        <translation>&amp;Verlauf leeren</translation>
    </message>
    <message>
        <source>Remove filter</source>
        <translation>Filter entfernen</translation>
    </message>
    <message>
        <source>Remove the saved filter “%1”?</source>
        <translation>Gespeicherten Filter „%1“ entfernen?</translation>
    </message>
</context>
<context>
    <name>dlo::FilterNameDialog</name>
    <message>
        <source>Save filter</source>
        <translation>Filter speichern</translation>
    </message>
    <message>
        <source>Rename filter</source>
        <translation>Filter umbenennen</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <translation>&amp;Umbenennen</translation>
    </message>
    <message>
        <source>&amp;Replace</source>
        <translation>&amp;Ersetzen</translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation>&amp;Name:</translation>
    </message>
    <message>
        <source>Too many saved filters. Remove one first.</source>
        <translation>Zu viele gespeicherte Filter. Entfernen Sie zuerst einen.</translation>
    </message>
    <message>
        <source>A filter with this name already exists.</source>
        <translation>Ein Filter mit diesem Namen existiert bereits.</translation>
    </message>
    <message>
        <source>Saved filters are available on all connections.</source>
        <translation>Gespeicherte Filter sind in allen Verbindungen verfügbar.</translation>
    </message>
    <message>
        <source>The filter “%1” already exists. Replace it?</source>
        <translation>Der Filter „%1“ existiert bereits. Ersetzen?</translation>
    </message>
</context>
<context>
    <name>dlo::FindBar</name>
    <message>
        <source>Whole words only</source>
        <translation>Nur ganze Wörter</translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <translation>Vorheriger Treffer (Umschalt+F3)</translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <translation>Nächster Treffer (F3)</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Schließen (Esc)</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Replace all</source>
        <translation>Alle ersetzen</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Ersetzen durch</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>number of the match, and how many there are</comment>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1 found</source>
        <comment>a number of matches</comment>
        <translation>%1 gefunden</translation>
    </message>
    <message>
        <source>Case sensitive</source>
        <translation>Groß-/Kleinschreibung beachten</translation>
    </message>
    <message>
        <source>Regular expression (use \1 to \9 for capture groups in the replacement)</source>
        <translation>Regulärer Ausdruck (\1 bis \9 fügen beim Ersetzen die Gruppen ein)</translation>
    </message>
    <message>
        <source>Find in text</source>
        <translation>Im Text suchen</translation>
    </message>
    <message>
        <source>Invalid regular expression at position %1: %2.</source>
        <translation>Ungültiger regulärer Ausdruck an Position %1: %2.</translation>
    </message>
    <message>
        <source>Too many matches to count.</source>
        <translation>Zu viele Treffer zum Zählen.</translation>
    </message>
    <message>
        <source>Search stopped: the expression takes too long. There may be more matches.</source>
        <translation>Suche abgebrochen: Der Ausdruck braucht zu lange. Möglicherweise gibt es weitere Treffer.</translation>
    </message>
    <message>
        <source>Search wrapped around.</source>
        <translation>Suche am anderen Textende fortgesetzt.</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Suche läuft…</translation>
    </message>
    <message>
        <source>No matches</source>
        <translation>Keine Treffer</translation>
    </message>
    <message>
        <source>The text is read-only</source>
        <translation>Der Text ist schreibgeschützt</translation>
    </message>
    <message numerus="yes">
        <source>%Ln match(es) replaced.</source>
        <translation>
            <numerusform>%Ln Treffer ersetzt.</numerusform>
            <numerusform>%Ln Treffer ersetzt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing replaced: too many matches for one operation.</source>
        <translation>Nichts ersetzt: zu viele Treffer für einen Vorgang.</translation>
    </message>
    <message>
        <source>Nothing replaced: the expression takes too long.</source>
        <translation>Nichts ersetzt: Der Ausdruck braucht zu lange.</translation>
    </message>
</context>
<context>
    <name>dlo::FirstStepNotice</name>
    <message>
        <source>Open that queue</source>
        <translation>Diese Queue öffnen</translation>
    </message>
    <message>
        <source>Select the queue with the most dead letters</source>
        <translation>Die Queue mit den meisten Dead Letters auswählen</translation>
    </message>
    <message>
        <source>Start with the queue that has the most dead letters.</source>
        <translation>Beginnen Sie mit der Queue, die die meisten Dead Letters hat.</translation>
    </message>
    <message>
        <source>Click its top failure cause below the chart, review the suggested fix, and wait for “Held”.</source>
        <translation>Klicken Sie unter dem Diagramm auf ihre häufigste Fehlerursache, prüfen Sie die vorgeschlagene Korrektur und warten Sie auf „Gehalten“.</translation>
    </message>
</context>
<context>
    <name>dlo::FixApplier</name>
    <message>
        <source>Could not apply the fix.</source>
        <translation>Die Korrektur konnte nicht angewendet werden.</translation>
    </message>
</context>
<context>
    <name>dlo::FixCard</name>
    <message numerus="yes">
        <source>and %Ln more step(s)</source>
        <translation>
            <numerusform>und %Ln weiterer Schritt</numerusform>
            <numerusform>und %Ln weitere Schritte</numerusform>
        </translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Apply here</source>
        <translation>Hier anwenden</translation>
    </message>
    <message>
        <source>CSV template…</source>
        <translation>CSV-Vorlage…</translation>
    </message>
    <message>
        <source>Review for all…</source>
        <translation>Für alle prüfen…</translation>
    </message>
    <message>
        <source>Fix</source>
        <translation>Korrektur</translation>
    </message>
    <message>
        <source>Which result is right?</source>
        <translation>Welches Ergebnis ist richtig?</translation>
    </message>
    <message>
        <source>Each message needs its own %1</source>
        <translation>Jede Nachricht braucht einen eigenen Wert für %1</translation>
    </message>
    <message>
        <source>No fix for similar messages</source>
        <translation>Keine Korrektur für ähnliche Nachrichten</translation>
    </message>
    <message>
        <source>Your edit: %1</source>
        <translation>Ihre Änderung: %1</translation>
    </message>
    <message>
        <source>The edit you sent: %1</source>
        <translation>Gesendete Änderung: %1</translation>
    </message>
    <message>
        <source>Saved fix “%1”: %2</source>
        <translation>Gespeicherte Korrektur „%1“: %2</translation>
    </message>
    <message>
        <source>Suggested fix: %1</source>
        <translation>Vorschlag: %1</translation>
    </message>
    <message>
        <source>Reveal the masked values to see the results.</source>
        <translation>Decken Sie die maskierten Werte auf, um die Ergebnisse zu sehen.</translation>
    </message>
    <message>
        <source>For message %1:</source>
        <translation>Für die Nachricht %1:</translation>
    </message>
    <message>
        <source>Header edits cannot be applied to similar messages.</source>
        <translation>Header-Änderungen lassen sich nicht auf ähnliche Nachrichten anwenden.</translation>
    </message>
    <message>
        <source>It changes no similar message.</source>
        <translation>Sie betrifft keine ähnliche Nachricht.</translation>
    </message>
    <message>
        <source>This fix has held for the same cause before.</source>
        <translation>Diese Korrektur hat bei derselben Ursache schon einmal gehalten.</translation>
    </message>
    <message>
        <source>Without header edits.</source>
        <translation>Ohne Header-Änderungen.</translation>
    </message>
    <message>
        <source>Loaded messages only.</source>
        <translation>Nur geladene Nachrichten.</translation>
    </message>
    <message>
        <source>Unlock and review…</source>
        <translation>Entsperren und prüfen…</translation>
    </message>
    <message>
        <source>Save fix…</source>
        <translation>Korrektur speichern…</translation>
    </message>
    <message numerus="yes">
        <source>Save fix for %Ln message(s)…</source>
        <translation>
            <numerusform>Korrektur für %Ln Nachricht speichern…</numerusform>
            <numerusform>Korrektur für %Ln Nachrichten speichern…</numerusform>
        </translation>
    </message>
    <message>
        <source>Review…</source>
        <translation>Prüfen…</translation>
    </message>
    <message>
        <source>Review for all %L1…</source>
        <translation>Für alle %L1 prüfen…</translation>
    </message>
    <message>
        <source>Choose: %1</source>
        <translation>Wählen: %1</translation>
    </message>
    <message>
        <source>Choose</source>
        <translation>Wählen</translation>
    </message>
</context>
<context>
    <name>dlo::FixController</name>
    <message>
        <source>Header edits are not included.</source>
        <translation>Header-Änderungen sind nicht enthalten.</translation>
    </message>
    <message>
        <source>The list is incomplete. Only loaded messages are included.</source>
        <translation>Die Liste ist unvollständig. Nur geladene Nachrichten sind enthalten.</translation>
    </message>
    <message>
        <source>Drafts of other messages are ignored.</source>
        <translation>Entwürfe anderer Nachrichten werden ignoriert.</translation>
    </message>
    <message>
        <source>Includes your edited message.</source>
        <translation>Die bearbeitete Nachricht ist enthalten.</translation>
    </message>
    <message>
        <source>No fix is on offer. Edit a message that has the same failure cause as others.</source>
        <translation>Es gibt keinen Vorschlag. Bearbeiten Sie eine Nachricht, deren Fehlerursache auch andere haben.</translation>
    </message>
    <message>
        <source>The payload is already edited.</source>
        <translation>Die Payload ist bereits bearbeitet.</translation>
    </message>
    <message>
        <source>There is nothing to choose.</source>
        <translation>Es gibt nichts auszuwählen.</translation>
    </message>
    <message>
        <source>First enter the value in one message of a connection.</source>
        <translation>Geben Sie den Wert zuerst in einer Nachricht einer Verbindung ein.</translation>
    </message>
    <message>
        <source>Your edit of this message is not included.</source>
        <translation>Ihre Änderung an dieser Nachricht ist nicht enthalten.</translation>
    </message>
</context>
<context>
    <name>dlo::FixMenu</name>
    <message>
        <source>&amp;Review fix for all…</source>
        <translation>Korrektur für alle &amp;prüfen…</translation>
    </message>
    <message>
        <source>Review the fix for the messages with the same failure cause</source>
        <translation>Die Korrektur für die Nachrichten mit derselben Fehlerursache prüfen</translation>
    </message>
    <message>
        <source>&amp;Apply fix here</source>
        <translation>Korrektur &amp;hier anwenden</translation>
    </message>
    <message>
        <source>Apply the fix in the editor, without sending anything</source>
        <translation>Die Korrektur im Editor anwenden, ohne etwas zu senden</translation>
    </message>
    <message>
        <source>&amp;Choose between fixes</source>
        <translation>&amp;Zwischen Korrekturen wählen</translation>
    </message>
    <message>
        <source>Show the fixes that fit, with their results</source>
        <translation>Die passenden Korrekturen mit ihren Ergebnissen anzeigen</translation>
    </message>
    <message>
        <source>Take &amp;values from a CSV file…</source>
        <translation>&amp;Werte aus CSV-Datei übernehmen…</translation>
    </message>
    <message>
        <source>Save a CSV template, and give each message its own value</source>
        <translation>Eine CSV-Vorlage speichern und jeder Nachricht ihren eigenen Wert geben</translation>
    </message>
    <message>
        <source>&amp;Dismiss fix</source>
        <translation>Korrektur &amp;ausblenden</translation>
    </message>
    <message>
        <source>Dismiss this suggestion</source>
        <translation>Vorschlag ausblenden</translation>
    </message>
    <message>
        <source>Saved &amp;fixes…</source>
        <translation>&amp;Gespeicherte Korrekturen…</translation>
    </message>
    <message>
        <source>List, rename and remove saved fixes</source>
        <translation>Gespeicherte Korrekturen anzeigen, umbenennen und entfernen</translation>
    </message>
</context>
<context>
    <name>dlo::Folding</name>
    <message numerus="yes">
        <source>… %Ln line(s)</source>
        <comment>folded away</comment>
        <translation>
            <numerusform>… %Ln Zeile</numerusform>
            <numerusform>… %Ln Zeilen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>… %Ln line(s) %1</source>
        <comment>folded away; and the closing bracket</comment>
        <translation>
            <numerusform>… %Ln Zeile %1</numerusform>
            <numerusform>… %Ln Zeilen %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::GoToBar</name>
    <message>
        <source>Go to: 12, 12:5 or /items/0</source>
        <translation>Gehe zu: 12, 12:5 oder /items/0</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Schließen (Esc)</translation>
    </message>
    <message>
        <source>Go to line or JSON Pointer</source>
        <translation>Gehe zu Zeile oder JSON Pointer</translation>
    </message>
    <message>
        <source>Enter a line (12), a line and column (12:5) or a JSON Pointer starting with /.</source>
        <translation>Geben Sie eine Zeile (12), Zeile und Spalte (12:5) oder einen JSON Pointer ein, der mit / beginnt.</translation>
    </message>
    <message>
        <source>Invalid JSON Pointer: ~ must be followed by 0 (for ~) or 1 (for /).</source>
        <translation>Ungültiger JSON Pointer: Auf ~ muss 0 (für ~) oder 1 (für /) folgen.</translation>
    </message>
    <message>
        <source>The text is still loading. Try again in a moment.</source>
        <translation>Der Text wird noch geladen. Versuchen Sie es gleich erneut.</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Suche läuft…</translation>
    </message>
    <message>
        <source>No value at this pointer.</source>
        <translation>Kein Wert an diesem Pointer.</translation>
    </message>
    <message>
        <source>Value %1 of %2 at this pointer (duplicate key). Press Enter for the next one.</source>
        <translation>Wert %1 von %2 an diesem Pointer (doppelter Schlüssel). Weiter mit der Eingabetaste.</translation>
    </message>
    <message>
        <source>Go to line or byte</source>
        <translation>Gehe zu Zeile oder Byte</translation>
    </message>
    <message>
        <source>Go to: 12 (line) or @4096 (byte)</source>
        <translation>Gehe zu: 12 (Zeile) oder @4096 (Byte)</translation>
    </message>
    <message>
        <source>Enter a line (12) or a byte offset (@4096).</source>
        <translation>Geben Sie eine Zeile (12) oder einen Byte-Offset (@4096) ein.</translation>
    </message>
    <message>
        <source>The line number is out of range.</source>
        <translation>Diese Zeile existiert nicht.</translation>
    </message>
</context>
<context>
    <name>dlo::GroupByChoice</name>
    <message>
        <source>Group by</source>
        <translation>Gruppieren nach</translation>
    </message>
    <message>
        <source>Payload field to group by</source>
        <translation>Payload-Feld für die Gruppierung</translation>
    </message>
    <message>
        <source>JSON Pointer (/customer/country) or JSONPath ($.items[0].sku). Press Enter to apply</source>
        <translation>JSON Pointer (/customer/country) oder JSONPath ($.items[0].sku). Mit der Eingabetaste anwenden</translation>
    </message>
    <message>
        <source>By error</source>
        <translation>Nach Fehler</translation>
    </message>
    <message>
        <source>By queue</source>
        <translation>Nach Queue</translation>
    </message>
    <message>
        <source>By consumer group</source>
        <translation>Nach Consumer-Gruppe</translation>
    </message>
    <message>
        <source>By partition</source>
        <translation>Nach Partition</translation>
    </message>
    <message>
        <source>The field to group messages by. IDs, dates, numbers and e-mail addresses in errors are ignored</source>
        <translation>Das Feld, nach dem gruppiert wird. IDs, Datumsangaben, Zahlen und E-Mail-Adressen in Fehlern werden ignoriert</translation>
    </message>
    <message>
        <source>By field or header…</source>
        <translation>Nach Feld oder Header…</translation>
    </message>
    <message>
        <source>By routing key</source>
        <translation>Nach Routing Key</translation>
    </message>
    <message>
        <source>/customer/country or header:tenant</source>
        <translation>/customer/country oder header:tenant</translation>
    </message>
    <message>
        <source>By FIFO group</source>
        <translation>Nach FIFO-Gruppe</translation>
    </message>
    <message>
        <source>By field…</source>
        <translation>Nach Feld…</translation>
    </message>
</context>
<context>
    <name>dlo::GroupRows</name>
    <message>
        <source>%1: %2</source>
        <comment>column and cell</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Failure time not reported</source>
        <translation>Fehlerzeitpunkt nicht gemeldet</translation>
    </message>
    <message>
        <source>%1 (note: %2)</source>
        <comment>a failure cause and its note</comment>
        <translation>%1 (Notiz: %2)</translation>
    </message>
    <message>
        <source>Review fix: %1</source>
        <translation>Korrektur prüfen: %1</translation>
    </message>
    <message>
        <source>Fill in from CSV…</source>
        <translation>Aus CSV ergänzen…</translation>
    </message>
    <message>
        <source>Redrive…</source>
        <translation>Redrive…</translation>
    </message>
    <message>
        <source>Show messages</source>
        <translation>Nachrichten anzeigen</translation>
    </message>
    <message>
        <source>This fix has held for the same cause before.</source>
        <translation>Diese Korrektur hat bei derselben Ursache schon einmal gehalten.</translation>
    </message>
    <message>
        <source>Each message needs its own value.</source>
        <translation>Jede Nachricht braucht einen eigenen Wert.</translation>
    </message>
    <message>
        <source>The error is not about the payload.</source>
        <translation>Der Fehler betrifft nicht die Payload.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) (%1), %2 of payload</source>
        <translation>
            <numerusform>%Ln Nachricht (%1), %2 Payload</numerusform>
            <numerusform>%Ln Nachrichten (%1), %2 Payload</numerusform>
        </translation>
    </message>
    <message>
        <source>Press Space for the next step: %1</source>
        <translation>Leertaste für den nächsten Schritt: %1</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>First</source>
        <comment>failure</comment>
        <translation>Zuerst</translation>
    </message>
    <message>
        <source>Last</source>
        <comment>failure</comment>
        <translation>Zuletzt</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Nächster Schritt</translation>
    </message>
</context>
<context>
    <name>dlo::Groups</name>
    <message>
        <source>(missing)</source>
        <translation>(fehlt)</translation>
    </message>
    <message>
        <source>(not JSON)</source>
        <translation>(kein JSON)</translation>
    </message>
    <message>
        <source>(no payload)</source>
        <translation>(keine Payload)</translation>
    </message>
    <message>
        <source>(unknown)</source>
        <translation>(unbekannt)</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>Consumer group</source>
        <translation>Consumer-Gruppe</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>Producer</translation>
    </message>
    <message>
        <source>Header %1</source>
        <translation>Header %1</translation>
    </message>
    <message>
        <source>Payload %1</source>
        <comment>a JSON Pointer</comment>
        <translation>Payload %1</translation>
    </message>
    <message>
        <source>(no error text)</source>
        <translation>(kein Fehlertext)</translation>
    </message>
    <message>
        <source>(object)</source>
        <translation>(Objekt)</translation>
    </message>
    <message>
        <source>(array)</source>
        <translation>(Array)</translation>
    </message>
    <message>
        <source>(multiple values)</source>
        <translation>(mehrere Werte)</translation>
    </message>
    <message>
        <source>(present)</source>
        <translation>(vorhanden)</translation>
    </message>
    <message>
        <source>&lt; 1%</source>
        <translation>&lt; 1 %</translation>
    </message>
    <message>
        <source>&gt; 99%</source>
        <translation>&gt; 99 %</translation>
    </message>
    <message>
        <source>%1%</source>
        <comment>percent</comment>
        <translation>%1 %</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s)</source>
        <translation>
            <numerusform>%Ln Nachricht</numerusform>
            <numerusform>%Ln Nachrichten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln cause(s), %1</source>
        <comment>%1 is a count of messages</comment>
        <translation>
            <numerusform>%Ln Ursache, %1</numerusform>
            <numerusform>%Ln Ursachen, %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln value(s), %1</source>
        <comment>%1 is a count of messages</comment>
        <translation>
            <numerusform>%Ln Wert, %1</numerusform>
            <numerusform>%Ln Werte, %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (top %2 shown; %Ln message(s) in the rest)</source>
        <translation>
            <numerusform>%1 (Top %2 angezeigt; %Ln Nachricht in den übrigen)</numerusform>
            <numerusform>%1 (Top %2 angezeigt; %Ln Nachrichten in den übrigen)</numerusform>
        </translation>
    </message>
    <message>
        <source>Failure cause</source>
        <translation>Fehlerursache</translation>
    </message>
</context>
<context>
    <name>dlo::GroupsTable</name>
    <message>
        <source>Failure causes</source>
        <translation>Fehlerursachen</translation>
    </message>
</context>
<context>
    <name>dlo::HeaderChangesView</name>
    <message numerus="yes">
        <source>%1 and %Ln more</source>
        <translation>
            <numerusform>%1 und %Ln weiterer</numerusform>
            <numerusform>%1 und %Ln weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>Headers not supported by this broker: %1</source>
        <translation>Von diesem Broker nicht unterstützte Header: %1</translation>
    </message>
    <message>
        <source>Headers not sent (this broker accepts none when publishing): %1</source>
        <translation>Nicht gesendete Header (dieser Broker nimmt beim Veröffentlichen keine an): %1</translation>
    </message>
    <message>
        <source>Headers: %1</source>
        <translation>Header: %1</translation>
    </message>
    <message>
        <source>Headers: unchanged</source>
        <translation>Header: unverändert</translation>
    </message>
    <message>
        <source>Header changes</source>
        <translation>Header-Änderungen</translation>
    </message>
    <message>
        <source>Not sent (set by the broker): %1</source>
        <translation>Nicht gesendet (vom Broker gesetzt): %1</translation>
    </message>
</context>
<context>
    <name>dlo::HeaderDelegate</name>
    <message>
        <source>Added.</source>
        <translation>Hinzugefügt.</translation>
    </message>
    <message>
        <source>Header value</source>
        <translation>Header-Wert</translation>
    </message>
    <message>
        <source>Header name</source>
        <translation>Header-Name</translation>
    </message>
    <message>
        <source>Not changed: the text contains an unpaired Unicode surrogate.</source>
        <translation>Nicht geändert: Der Text enthält ein unvollständiges Unicode-Surrogatpaar.</translation>
    </message>
    <message>
        <source>Not changed: enter bytes as pairs of hex digits, such as 0a ff, or press Esc to cancel.</source>
        <translation>Nicht geändert: Geben Sie Bytes als Paare von Hex-Ziffern ein, z. B. 0a ff, oder brechen Sie mit Esc ab.</translation>
    </message>
    <message>
        <source>This header is set by the broker and is not sent.</source>
        <translation>Dieser Header wird vom Broker gesetzt und nicht gesendet.</translation>
    </message>
    <message>
        <source>Original: %1</source>
        <translation>Original: %1</translation>
    </message>
</context>
<context>
    <name>dlo::HeadersModel</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
</context>
<context>
    <name>dlo::HeadersView</name>
    <message>
        <source>Headers</source>
        <translation>Header</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>edited</source>
        <translation>bearbeitet</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>what it does, its keys</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>Duplizieren</translation>
    </message>
    <message>
        <source>Up</source>
        <translation>Nach oben</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Nach unten</translation>
    </message>
    <message>
        <source>Set to null</source>
        <translation>Auf null setzen</translation>
    </message>
    <message>
        <source>Edit as bytes</source>
        <translation>Als Bytes bearbeiten</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Wiederherstellen</translation>
    </message>
    <message>
        <source>Copy value</source>
        <translation>Wert kopieren</translation>
    </message>
    <message>
        <source>Revert all</source>
        <translation>Alle zurücksetzen</translation>
    </message>
    <message>
        <source>Set to empty</source>
        <translation>Auf leer setzen</translation>
    </message>
    <message>
        <source>Edit as text</source>
        <translation>Als Text bearbeiten</translation>
    </message>
    <message>
        <source>This broker does not support headers, so this message cannot be republished to it.</source>
        <translation>Dieser Broker unterstützt keine Header. Die Nachricht kann dort daher nicht neu veröffentlicht werden.</translation>
    </message>
    <message>
        <source>More actions for the selected header&apos;s value</source>
        <translation>Weitere Aktionen für den Wert des ausgewählten Headers</translation>
    </message>
    <message>
        <source>Full value</source>
        <translation>Vollständiger Wert</translation>
    </message>
    <message>
        <source>This message has no headers. Choose “Add” to create one.</source>
        <translation>Diese Nachricht hat keine Header. Mit „Hinzufügen“ legen Sie einen an.</translation>
    </message>
    <message>
        <source>This broker does not support headers.</source>
        <translation>Dieser Broker unterstützt keine Header.</translation>
    </message>
    <message numerus="yes">
        <source>… and %Ln more byte(s)</source>
        <translation>
            <numerusform>… und %Ln weiteres Byte</numerusform>
            <numerusform>… und %Ln weitere Bytes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln header(s)</source>
        <translation>
            <numerusform>%Ln Header</numerusform>
            <numerusform>%Ln Header</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln set by the broker and not sent</source>
        <comment>headers</comment>
        <translation>
            <numerusform>%Ln vom Broker gesetzt, wird nicht gesendet</numerusform>
            <numerusform>%Ln vom Broker gesetzt, werden nicht gesendet</numerusform>
        </translation>
    </message>
    <message>
        <source>Messages published to this broker carry no headers. These headers are read-only and are not sent.</source>
        <translation>Bei diesem Broker veröffentlichte Nachrichten haben keine Header. Diese Header sind schreibgeschützt und werden nicht gesendet.</translation>
    </message>
    <message>
        <source>Editing is unavailable. %1</source>
        <translation>Bearbeiten ist derzeit nicht möglich. %1</translation>
    </message>
    <message>
        <source>This value contains NUL characters, mixed line endings or other characters that a text editor would change. Edit it as bytes.</source>
        <translation>Dieser Wert enthält NUL-Zeichen, gemischte Zeilenenden oder andere Zeichen, die ein Texteditor ändern würde. Bearbeiten Sie ihn als Bytes.</translation>
    </message>
    <message>
        <source>This value is too long to edit.</source>
        <translation>Dieser Wert ist zu lang zum Bearbeiten.</translation>
    </message>
    <message>
        <source>Add a header below the selected one</source>
        <translation>Header unter dem ausgewählten hinzufügen</translation>
    </message>
    <message>
        <source>Remove the selected header</source>
        <translation>Ausgewählten Header entfernen</translation>
    </message>
    <message>
        <source>Duplicate the selected header</source>
        <translation>Ausgewählten Header duplizieren</translation>
    </message>
    <message>
        <source>Move the selected header up</source>
        <translation>Ausgewählten Header nach oben verschieben</translation>
    </message>
    <message>
        <source>Move the selected header down</source>
        <translation>Ausgewählten Header nach unten verschieben</translation>
    </message>
    <message>
        <source>Set the value to null, which is not the same as empty</source>
        <translation>Wert auf null setzen (nicht dasselbe wie leer)</translation>
    </message>
    <message>
        <source>Show and edit the value as hex bytes</source>
        <translation>Wert als Hex-Bytes anzeigen und bearbeiten</translation>
    </message>
    <message>
        <source>Undo the last change</source>
        <translation>Letzte Änderung rückgängig machen</translation>
    </message>
    <message>
        <source>Redo the last undone change</source>
        <translation>Rückgängig gemachte Änderung wiederherstellen</translation>
    </message>
    <message>
        <source>Copy the selected header&apos;s value</source>
        <translation>Wert des ausgewählten Headers kopieren</translation>
    </message>
    <message>
        <source>Revert header</source>
        <translation>Header zurücksetzen</translation>
    </message>
    <message>
        <source>Revert the selected header to the original</source>
        <translation>Ausgewählten Header auf das Original zurücksetzen</translation>
    </message>
    <message>
        <source>Restore the message&apos;s original headers</source>
        <translation>Ursprüngliche Header der Nachricht wiederherstellen</translation>
    </message>
    <message>
        <source>This broker does not preserve header order.</source>
        <translation>Dieser Broker behält die Reihenfolge der Header nicht bei.</translation>
    </message>
    <message>
        <source>Move the selected header up (Alt+Up)</source>
        <translation>Ausgewählten Header nach oben verschieben (Alt+Hoch)</translation>
    </message>
    <message>
        <source>Move the selected header down (Alt+Down)</source>
        <translation>Ausgewählten Header nach unten verschieben (Alt+Runter)</translation>
    </message>
    <message>
        <source>Null means no value, which is not the same as empty (Ctrl+Backspace)</source>
        <translation>null bedeutet „kein Wert“ und ist nicht dasselbe wie leer (Strg+Rücktaste)</translation>
    </message>
    <message>
        <source>This broker does not accept null header values.</source>
        <translation>Dieser Broker akzeptiert null nicht als Header-Wert.</translation>
    </message>
</context>
<context>
    <name>dlo::HexView</name>
    <message>
        <source>Payload in hex</source>
        <translation>Payload in Hex</translation>
    </message>
    <message>
        <source>Offset %1, byte %2</source>
        <translation>Offset %1, Byte %2</translation>
    </message>
    <message>
        <source>Copy as &amp;hex</source>
        <translation>Als He&amp;x kopieren</translation>
    </message>
    <message>
        <source>Copy as &amp;text</source>
        <translation>Als &amp;Text kopieren</translation>
    </message>
    <message>
        <source>Offset %1, end of payload</source>
        <translation>Offset %1, Ende der Payload</translation>
    </message>
    <message>
        <source>Not copied: the selection is not valid UTF-8. Copy it as hex.</source>
        <translation>Nicht kopiert: Die Auswahl ist kein gültiges UTF-8. Kopieren Sie sie als Hex.</translation>
    </message>
    <message>
        <source>The clipboard does not contain hex bytes. To paste text, press Tab to switch to the text column.</source>
        <translation>Die Zwischenablage enthält keine Hex-Bytes. Wechseln Sie mit Tab in die Textspalte, um Text einzufügen.</translation>
    </message>
</context>
<context>
    <name>dlo::HistoryView</name>
    <message>
        <source>Message history</source>
        <translation>Verlauf der Nachricht</translation>
    </message>
    <message>
        <source>Loading history…</source>
        <translation>Verlauf wird geladen…</translation>
    </message>
    <message>
        <source>Could not load the history. %1</source>
        <translation>Der Verlauf konnte nicht geladen werden. %1</translation>
    </message>
    <message>
        <source>Enqueued.</source>
        <translation>In die Queue eingereiht.</translation>
    </message>
    <message>
        <source>Failed and moved to the DLQ.</source>
        <translation>Fehlgeschlagen und in die DLQ verschoben.</translation>
    </message>
    <message>
        <source>First viewed here.</source>
        <translation>Hier erstmals angezeigt.</translation>
    </message>
    <message>
        <source>Draft edited, not sent yet.</source>
        <translation>Entwurf bearbeitet, noch nicht gesendet.</translation>
    </message>
    <message>
        <source>Time not reported</source>
        <translation>Zeit nicht gemeldet</translation>
    </message>
    <message>
        <source>Failed again and is in the list: %1</source>
        <translation>Erneut fehlgeschlagen und in der Liste: %1</translation>
    </message>
    <message>
        <source>No history yet. Actions on this message appear here.</source>
        <translation>Noch kein Verlauf. Aktionen zu dieser Nachricht erscheinen hier.</translation>
    </message>
    <message>
        <source>The history is too long to show in full.</source>
        <translation>Der Verlauf ist zu lang und wird gekürzt angezeigt.</translation>
    </message>
    <message>
        <source>Show message</source>
        <translation>Nachricht anzeigen</translation>
    </message>
    <message>
        <source>Show in trash</source>
        <translation>Im Papierkorb anzeigen</translation>
    </message>
    <message>
        <source>Trace: %1</source>
        <translation>Trace: %1</translation>
    </message>
    <message>
        <source>Trace by %1: %2</source>
        <translation>Trace von %1: %2</translation>
    </message>
    <message>
        <source>Could not load the traces. %1</source>
        <translation>Die Traces konnten nicht geladen werden. %1</translation>
    </message>
</context>
<context>
    <name>dlo::HistoryWindow</name>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
</context>
<context>
    <name>dlo::ImportDialog</name>
    <message>
        <source>Import messages</source>
        <translation>Nachrichten importieren</translation>
    </message>
    <message>
        <source>Import the changed &amp;payloads</source>
        <translation>Geänderte &amp;Payloads importieren</translation>
    </message>
    <message>
        <source>Publish without &amp;headers and keys</source>
        <translation>Ohne &amp;Header und Schlüssel veröffentlichen</translation>
    </message>
    <message>
        <source>&amp;Review…</source>
        <translation>P&amp;rüfen…</translation>
    </message>
    <message>
        <source>Detect automatically</source>
        <translation>Automatisch erkennen</translation>
    </message>
    <message>
        <source>Changed and rejected lines</source>
        <translation>Geänderte und abgelehnte Zeilen</translation>
    </message>
    <message>
        <source>File:</source>
        <translation>Datei:</translation>
    </message>
    <message>
        <source>&amp;Format:</source>
        <translation>&amp;Format:</translation>
    </message>
    <message>
        <source>&amp;Destination:</source>
        <translation>&amp;Ziel:</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>%1 wird gelesen…</translation>
    </message>
    <message>
        <source>%1 (detected)</source>
        <translation>%1 (erkannt)</translation>
    </message>
    <message>
        <source>Choose a queue</source>
        <translation>Queue wählen</translation>
    </message>
    <message>
        <source>Each message&apos;s source queue</source>
        <translation>Quell-Queue der jeweiligen Nachricht</translation>
    </message>
    <message numerus="yes">
        <source>The file names no source queue for %Ln message(s). All messages go to the destination that you choose.</source>
        <translation>
            <numerusform>Die Datei nennt für %Ln Nachricht keine Quell-Queue. Alle Nachrichten gehen an das gewählte Ziel.</numerusform>
            <numerusform>Die Datei nennt für %Ln Nachrichten keine Quell-Queue. Alle Nachrichten gehen an das gewählte Ziel.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) can be imported.</source>
        <translation>
            <numerusform>%Ln Nachricht kann importiert werden.</numerusform>
            <numerusform>%Ln Nachrichten können importiert werden.</numerusform>
        </translation>
    </message>
    <message>
        <source>Send &amp;masked text in place of the real values</source>
        <translation>&amp;Maskierten Text anstelle der echten Werte senden</translation>
    </message>
</context>
<context>
    <name>dlo::IncidentController</name>
    <message>
        <source>Notes, fixes and runs…</source>
        <translation>Notizen, Korrekturen und Läufe…</translation>
    </message>
    <message>
        <source>The message list is empty.</source>
        <translation>Die Nachrichtenliste ist leer.</translation>
    </message>
    <message>
        <source>Fix by %1</source>
        <translation>Korrektur von %1</translation>
    </message>
</context>
<context>
    <name>dlo::IncidentDialog</name>
    <message>
        <source>Incident</source>
        <translation>Vorfall</translation>
    </message>
    <message>
        <source>Incident on %1</source>
        <translation>Vorfall auf %1</translation>
    </message>
    <message>
        <source>Saved by %1 at %2</source>
        <translation>Gespeichert von %1, %2</translation>
    </message>
    <message>
        <source>not masked</source>
        <translation>nicht maskiert</translation>
    </message>
    <message>
        <source>runs may be missing</source>
        <translation>Läufe können fehlen</translation>
    </message>
    <message>
        <source>Notes, fixes and runs</source>
        <translation>Notizen, Korrekturen und Läufe</translation>
    </message>
    <message>
        <source>Continuing adds these notes and fixes to yours and opens the DLQ. Nothing is sent without a review.</source>
        <translation>Beim Fortfahren werden diese Notizen und Korrekturen zu Ihren hinzugefügt und die DLQ wird geöffnet. Ohne Prüfung wird nichts gesendet.</translation>
    </message>
    <message>
        <source>Continue on the &amp;broker</source>
        <translation>Auf dem &amp;Broker fortfahren</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) in %1</source>
        <translation>
            <numerusform>%Ln Nachricht in %1</numerusform>
            <numerusform>%Ln Nachrichten in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Fix “%1”: %2</source>
        <translation>Korrektur „%1“: %2</translation>
    </message>
    <message>
        <source>%1, %2 by %3: %4 done, %5 not done, %6 unfinished, at least %7 failed again</source>
        <translation>%1, %2 von %3: %4 erledigt, %5 nicht erledigt, %6 offen, mindestens %7 erneut fehlgeschlagen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more failure cause(s) without notes, fixes or runs</source>
        <translation>
            <numerusform>%Ln weitere Fehlerursache ohne Notizen, Korrekturen oder Läufe</numerusform>
            <numerusform>%Ln weitere Fehlerursachen ohne Notizen, Korrekturen oder Läufe</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::IncidentSourceDialog</name>
    <message>
        <source>Choose a connection</source>
        <translation>Verbindung wählen</translation>
    </message>
    <message>
        <source>Co&amp;nnection:</source>
        <translation>&amp;Verbindung:</translation>
    </message>
    <message>
        <source>DL&amp;Q:</source>
        <translation>DL&amp;Q:</translation>
    </message>
    <message>
        <source>The file names no broker. Where are its dead letters?</source>
        <translation>Die Datei nennt keinen Broker. Wo liegen ihre Dead Letters?</translation>
    </message>
    <message>
        <source>First add a connection to the broker that has these dead letters.</source>
        <translation>Fügen Sie zuerst eine Verbindung zum Broker mit diesen Dead Letters hinzu.</translation>
    </message>
</context>
<context>
    <name>dlo::JournalNotice</name>
    <message>
        <source>Try to open the journal again</source>
        <translation>Erneut versuchen, das Journal zu öffnen</translation>
    </message>
    <message>
        <source>Re&amp;try</source>
        <translation>&amp;Wiederholen</translation>
    </message>
    <message>
        <source>&amp;Start new journal…</source>
        <translation>Neues &amp;Journal anlegen…</translation>
    </message>
    <message>
        <source>Rename the journal file and start an empty one</source>
        <translation>Journaldatei umbenennen und ein leeres Journal anlegen</translation>
    </message>
    <message>
        <source>New journal started. The old file is kept as %1.</source>
        <translation>Neues Journal angelegt. Die alte Datei bleibt als %1 erhalten.</translation>
    </message>
    <message>
        <source>New journal started. The old file no longer existed.</source>
        <translation>Neues Journal angelegt. Die alte Datei war nicht mehr vorhanden.</translation>
    </message>
    <message>
        <source>Earlier actions are no longer tracked. Check whether a message was already sent before you redrive it.</source>
        <translation>Frühere Aktionen sind nicht mehr bekannt. Prüfen Sie vor einem Redrive, ob die Nachricht bereits gesendet wurde.</translation>
    </message>
</context>
<context>
    <name>dlo::KeepAsideDialog</name>
    <message>
        <source>Start a new journal?</source>
        <translation>Neues Journal anlegen?</translation>
    </message>
    <message>
        <source>%1 and its related files get a dated name in the same folder. Their contents are not changed or deleted. An empty journal replaces them.</source>
        <translation>%1 und die zugehörigen Dateien erhalten im selben Ordner einen Namen mit Datum. Ihr Inhalt wird weder geändert noch gelöscht. Ein leeres Journal ersetzt sie.</translation>
    </message>
    <message>
        <source>The new journal has no record of messages already sent. Actions that are incomplete or have an unknown outcome are no longer listed, so their messages can be sent a second time without warning.</source>
        <translation>Das neue Journal kennt bereits gesendete Nachrichten nicht. Unvollständige Aktionen und solche mit unbekanntem Ergebnis werden nicht mehr angezeigt. Ihre Nachrichten können daher ohne Warnung ein zweites Mal gesendet werden.</translation>
    </message>
    <message>
        <source>Deleted messages remain only in the old file.</source>
        <translation>Gelöschte Nachrichten bleiben nur in der alten Datei erhalten.</translation>
    </message>
    <message>
        <source>&amp;Start new journal</source>
        <translation>Neues &amp;Journal anlegen</translation>
    </message>
</context>
<context>
    <name>dlo::KeysDialog</name>
    <message>
        <source>Move &amp;up</source>
        <translation>Nach &amp;oben</translation>
    </message>
    <message>
        <source>Try the selected key earlier</source>
        <translation>Ausgewählten Schlüssel früher probieren</translation>
    </message>
    <message>
        <source>Move &amp;down</source>
        <translation>Nach &amp;unten</translation>
    </message>
    <message>
        <source>Try the selected key later</source>
        <translation>Ausgewählten Schlüssel später probieren</translation>
    </message>
    <message>
        <source>Re&amp;name</source>
        <translation>Um&amp;benennen</translation>
    </message>
    <message>
        <source>&amp;Remove…</source>
        <translation>&amp;Entfernen…</translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation>&amp;Testen</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Hinzufügen</translation>
    </message>
    <message>
        <source>Decryption keys</source>
        <translation>Schlüssel zum Entschlüsseln</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Name of the new key</source>
        <translation>Name des neuen Schlüssels</translation>
    </message>
    <message>
        <source>Na&amp;me:</source>
        <translation>&amp;Name:</translation>
    </message>
    <message>
        <source>&amp;Key:</source>
        <translation>Sch&amp;lüssel:</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>Rename the selected key</source>
        <translation>Ausgewählten Schlüssel umbenennen</translation>
    </message>
    <message>
        <source>Remove the selected key</source>
        <translation>Ausgewählten Schlüssel entfernen</translation>
    </message>
    <message>
        <source>Decryption keys, in the order they are tried</source>
        <translation>Schlüssel in der Reihenfolge ihrer Verwendung</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>Speicherort</translation>
    </message>
    <message>
        <source>Example: orders, before March</source>
        <translation>Beispiel: orders, vor März</translation>
    </message>
    <message>
        <source>Add key</source>
        <translation>Schlüssel hinzufügen</translation>
    </message>
    <message>
        <source>Key “%1” is no longer used, but is still in the keychain. %2</source>
        <translation>Der Schlüssel „%1“ wird nicht mehr verwendet, liegt aber noch im Schlüsselbund. %2</translation>
    </message>
    <message>
        <source>Remove it with the system&apos;s keychain manager.</source>
        <translation>Entfernen Sie ihn mit der Schlüsselbundverwaltung des Systems.</translation>
    </message>
    <message>
        <source>Keychain</source>
        <translation>Schlüsselbund</translation>
    </message>
    <message>
        <source>Memory only (until exit)</source>
        <translation>Nur Arbeitsspeicher (bis zum Beenden)</translation>
    </message>
    <message>
        <source>Saving to keychain…</source>
        <translation>Wird im Schlüsselbund gespeichert…</translation>
    </message>
    <message>
        <source>Could not be read</source>
        <translation>Nicht lesbar</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Wird geladen…</translation>
    </message>
    <message>
        <source>Missing from keychain</source>
        <translation>Fehlt im Schlüsselbund</translation>
    </message>
    <message>
        <source>Select a message whose payload the broker returned encrypted</source>
        <translation>Wählen Sie eine Nachricht aus, deren Payload der Broker verschlüsselt geliefert hat</translation>
    </message>
    <message>
        <source>Test the selected key on the current message</source>
        <translation>Ausgewählten Schlüssel an der aktuellen Nachricht testen</translation>
    </message>
    <message>
        <source>No keys yet. Add one below.</source>
        <translation>Noch keine Schlüssel. Fügen Sie unten einen hinzu.</translation>
    </message>
    <message>
        <source>This key is available until you quit and must then be entered again. %1</source>
        <translation>Dieser Schlüssel ist bis zum Beenden verfügbar und muss danach erneut eingegeben werden. %1</translation>
    </message>
    <message>
        <source>This key is no longer in the keychain. Remove it here, then add it again if you have it.</source>
        <translation>Dieser Schlüssel liegt nicht mehr im Schlüsselbund. Entfernen Sie ihn hier und fügen Sie ihn erneut hinzu, falls Sie ihn haben.</translation>
    </message>
    <message>
        <source>This key already exists as “%1”.</source>
        <translation>Dieser Schlüssel ist bereits als „%1“ vorhanden.</translation>
    </message>
    <message>
        <source>A key with this name already exists.</source>
        <translation>Ein Schlüssel mit diesem Namen ist bereits vorhanden.</translation>
    </message>
    <message>
        <source>Enter a name for the key.</source>
        <translation>Geben Sie einen Namen für den Schlüssel ein.</translation>
    </message>
    <message numerus="yes">
        <source>The limit is %Ln key(s). Remove one first.</source>
        <translation>
            <numerusform>Höchstens %Ln Schlüssel ist möglich. Entfernen Sie zuerst einen.</numerusform>
            <numerusform>Höchstens %Ln Schlüssel sind möglich. Entfernen Sie zuerst einen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Could not rename the key. %1</source>
        <translation>Der Schlüssel konnte nicht umbenannt werden. %1</translation>
    </message>
    <message>
        <source>Remove key</source>
        <translation>Schlüssel entfernen</translation>
    </message>
    <message>
        <source>Remove key “%1”?</source>
        <translation>Schlüssel „%1“ entfernen?</translation>
    </message>
    <message>
        <source>The key is also removed from the keychain. This cannot be undone. Payloads encrypted with it cannot be decrypted until it is added again.</source>
        <translation>Der Schlüssel wird auch aus dem Schlüsselbund entfernt. Das lässt sich nicht rückgängig machen. Damit verschlüsselte Payloads sind erst wieder lesbar, wenn er erneut hinzugefügt wird.</translation>
    </message>
    <message>
        <source>Key “%1” decrypts the current payload.</source>
        <translation>Der Schlüssel „%1“ entschlüsselt die aktuelle Payload.</translation>
    </message>
    <message>
        <source>Key “%1” does not decrypt the current payload.</source>
        <translation>Der Schlüssel „%1“ entschlüsselt die aktuelle Payload nicht.</translation>
    </message>
    <message>
        <source>The payload was encrypted with another key or is corrupt.</source>
        <translation>Die Payload wurde mit einem anderen Schlüssel verschlüsselt oder ist beschädigt.</translation>
    </message>
    <message>
        <source>New key</source>
        <translation>Neuer Schlüssel</translation>
    </message>
    <message>
        <source>AES key in hex or base64</source>
        <translation>AES-Schlüssel in Hex oder Base64</translation>
    </message>
    <message>
        <source>A key must be hex digits (0–9, a–f), or the same in base64.</source>
        <translation>Ein Schlüssel muss aus Hex-Ziffern (0–9, a–f) bestehen oder in Base64 vorliegen.</translation>
    </message>
    <message>
        <source>A key must have 32, 48 or 64 digits.</source>
        <translation>Ein Schlüssel muss 32, 48 oder 64 Ziffern haben.</translation>
    </message>
    <message>
        <source>These keys open AES-GCM envelopes and JWE, as a whole payload or in a field. They are tried in order.
Keys are stored in the system keychain and in memory, never in a file. Their names and order are stored in the settings.</source>
        <translation>Diese Schlüssel öffnen AES-GCM-Umschläge und JWE, als ganze Payload oder in einem Feld. Sie werden der Reihe nach probiert.
Schlüssel liegen im Schlüsselbund des Systems und im Speicher, nie in einer Datei. Namen und Reihenfolge stehen in den Einstellungen.</translation>
    </message>
</context>
<context>
    <name>dlo::LargeTextPane</name>
    <message>
        <source>&amp;Go to line or byte…</source>
        <translation>&amp;Gehe zu Zeile oder Byte…</translation>
    </message>
    <message>
        <source>Byte %1</source>
        <translation>Byte %1</translation>
    </message>
    <message>
        <source>Ln %1, Col %2</source>
        <translation>Z. %1, Sp. %2</translation>
    </message>
    <message>
        <source>Ln %1, byte %2</source>
        <translation>Z. %1, Byte %2</translation>
    </message>
</context>
<context>
    <name>dlo::LargeTextView</name>
    <message>
        <source>Payload</source>
        <translation>Payload</translation>
    </message>
    <message>
        <source>Offset %1: %2</source>
        <translation>Offset %1: %2</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>&amp;Ausschneiden</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>Not inserted: the text contains an unpaired surrogate, which cannot be encoded in UTF-8.</source>
        <translation>Nicht eingefügt: Der Text enthält ein unvollständiges Surrogatpaar, das sich nicht in UTF-8 kodieren lässt.</translation>
    </message>
    <message>
        <source>Bytes that are not valid UTF-8 were not copied. Use the Hex view to copy all bytes.</source>
        <translation>Bytes, die kein gültiges UTF-8 sind, wurden nicht kopiert. In der Hex-Ansicht lassen sich alle Bytes kopieren.</translation>
    </message>
</context>
<context>
    <name>dlo::LeftOutModel</name>
    <message>
        <source>Handled together</source>
        <translation>Gemeinsam bearbeitet</translation>
    </message>
    <message>
        <source>Left alone</source>
        <translation>Ausgelassen</translation>
    </message>
    <message>
        <source>The fix does not match this payload.</source>
        <translation>Die Korrektur passt nicht zu dieser Payload.</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more message(s)</source>
        <translation>
            <numerusform>und %Ln weitere Nachricht</numerusform>
            <numerusform>und %Ln weitere Nachrichten</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::LetterActionBar</name>
    <message>
        <source>&amp;Unlock…</source>
        <translation>Ent&amp;sperren…</translation>
    </message>
    <message>
        <source>Action in progress</source>
        <translation>Aktion läuft</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>dlo::LetterActions</name>
    <message>
        <source>Replay &amp;to…</source>
        <translation>Replay &amp;nach…</translation>
    </message>
    <message>
        <source>&amp;Delete…</source>
        <translation>&amp;Löschen…</translation>
    </message>
    <message>
        <source>Re&amp;vert</source>
        <translation>&amp;Zurücksetzen</translation>
    </message>
    <message>
        <source>&amp;Copy payload</source>
        <translation>Payload &amp;kopieren</translation>
    </message>
    <message>
        <source>Copy as c&amp;url</source>
        <translation>Als c&amp;url kopieren</translation>
    </message>
    <message>
        <source>Copy &amp;address</source>
        <translation>A&amp;dresse kopieren</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>&amp;Replay…</source>
        <translation>&amp;Replay…</translation>
    </message>
    <message>
        <source>Send the message unchanged to a different queue or partition</source>
        <translation>Nachricht unverändert an eine andere Queue oder Partition senden</translation>
    </message>
    <message>
        <source>&amp;Edit payload</source>
        <translation>Payload &amp;bearbeiten</translation>
    </message>
    <message>
        <source>Go to the payload editor</source>
        <translation>Zum Payload-Editor wechseln</translation>
    </message>
    <message>
        <source>Repu&amp;blish…</source>
        <translation>Neu &amp;veröffentlichen…</translation>
    </message>
    <message>
        <source>Publish the editor&apos;s content as a new message, then delete the original</source>
        <translation>Inhalt des Editors als neue Nachricht veröffentlichen, dann das Original löschen</translation>
    </message>
    <message>
        <source>Delete the message from the DLQ and keep a record in the trash</source>
        <translation>Nachricht aus der DLQ löschen und einen Eintrag im Papierkorb behalten</translation>
    </message>
    <message>
        <source>Resolve unkno&amp;wn outcome…</source>
        <translation>Unbekanntes Ergebnis &amp;klären…</translation>
    </message>
    <message>
        <source>Check the outcome of an earlier action on this message and complete it after confirmation</source>
        <translation>Ergebnis einer früheren Aktion zu dieser Nachricht prüfen und sie nach Bestätigung abschließen</translation>
    </message>
    <message>
        <source>Unfinished a&amp;ctions…</source>
        <translation>&amp;Offene Aktionen…</translation>
    </message>
    <message>
        <source>List and resolve actions with an unknown outcome</source>
        <translation>Aktionen mit unbekanntem Ergebnis anzeigen und klären</translation>
    </message>
    <message>
        <source>Revert to the original payload</source>
        <translation>Ursprüngliche Payload wiederherstellen</translation>
    </message>
    <message>
        <source>Copy a request as a curl command, without the token</source>
        <translation>Anfrage als curl-Befehl kopieren, ohne Token</translation>
    </message>
    <message>
        <source>Copy the queue, partition, consumer group and IDs</source>
        <translation>Queue, Partition, Consumer-Gruppe und IDs kopieren</translation>
    </message>
    <message>
        <source>&amp;Read message</source>
        <translation>Nachricht &amp;abrufen</translation>
    </message>
    <message>
        <source>Re&amp;play message</source>
        <translation>&amp;Replay ausführen</translation>
    </message>
    <message>
        <source>&amp;Delete message</source>
        <translation>Nachricht &amp;löschen</translation>
    </message>
    <message>
        <source>P&amp;ublish payload</source>
        <translation>Payload &amp;veröffentlichen</translation>
    </message>
    <message>
        <source>%1
Unavailable: %2</source>
        <translation>%1
Nicht verfügbar: %2</translation>
    </message>
    <message>
        <source>The broker did not keep this message&apos;s payload and cannot replay it.</source>
        <translation>Der Broker hat die Payload dieser Nachricht nicht aufbewahrt. Ein Replay ist nicht möglich.</translation>
    </message>
    <message>
        <source>The message has no payload.</source>
        <translation>Die Nachricht hat keine Payload.</translation>
    </message>
    <message>
        <source>The payload is unchanged.</source>
        <translation>Die Payload ist unverändert.</translation>
    </message>
    <message>
        <source>Unfinished a&amp;ctions (%1)…</source>
        <translation>&amp;Offene Aktionen (%1)…</translation>
    </message>
    <message>
        <source>No action on this connection has an unknown outcome.</source>
        <translation>Keine Aktion dieser Verbindung hat ein unbekanntes Ergebnis.</translation>
    </message>
    <message>
        <source>No action on this message has an unknown outcome.</source>
        <translation>Keine Aktion zu dieser Nachricht hat ein unbekanntes Ergebnis.</translation>
    </message>
    <message>
        <source>Queue: %1</source>
        <translation>Queue: %1</translation>
    </message>
    <message>
        <source>Partition: %1</source>
        <translation>Partition: %1</translation>
    </message>
    <message>
        <source>Partition ID: %1</source>
        <translation>Partitions-ID: %1</translation>
    </message>
    <message>
        <source>Consumer group: %1</source>
        <translation>Consumer-Gruppe: %1</translation>
    </message>
    <message>
        <source>Transaction ID: %1</source>
        <translation>Transaktions-ID: %1</translation>
    </message>
    <message>
        <source>Dead letter ID: %1</source>
        <translation>Dead-Letter-ID: %1</translation>
    </message>
    <message>
        <source>&amp;Discard…</source>
        <translation>Ver&amp;werfen…</translation>
    </message>
    <message>
        <source>Mark the message as discarded; it stays on the broker</source>
        <translation>Nachricht als verworfen markieren; sie bleibt auf dem Broker</translation>
    </message>
    <message>
        <source>Publish the editor&apos;s content as a new message, then mark the original as redriven</source>
        <translation>Inhalt des Editors als neue Nachricht veröffentlichen, dann das Original als zurückgeführt markieren</translation>
    </message>
    <message>
        <source>Copy the payload exactly as the broker returned it</source>
        <translation>Payload genau so kopieren, wie vom Broker geliefert</translation>
    </message>
    <message>
        <source>Return the message to its queue without edits</source>
        <translation>Nachricht ohne Bearbeitung in ihre Queue zurückgeben</translation>
    </message>
    <message>
        <source>Redr&amp;ive…</source>
        <translation>Redr&amp;ive…</translation>
    </message>
    <message>
        <source>Send the selected messages back to their consumers</source>
        <translation>Die ausgewählten Nachrichten an ihre Consumer zurücksenden</translation>
    </message>
    <message>
        <source>Message: %1</source>
        <translation>Nachricht: %1</translation>
    </message>
    <message>
        <source>Compare with &amp;healthy messages…</source>
        <translation>Mit &amp;intakten Nachrichten vergleichen…</translation>
    </message>
    <message>
        <source>Open a file of messages that the consumer accepts</source>
        <translation>Eine Datei mit Nachrichten öffnen, die der Consumer annimmt</translation>
    </message>
</context>
<context>
    <name>dlo::LetterCellDelegate</name>
    <message>
        <source>MMM d HH:mm</source>
        <comment>a QDateTime format: day, month and time</comment>
        <translation>dd.MM. HH:mm</translation>
    </message>
</context>
<context>
    <name>dlo::LetterColumns</name>
    <message>
        <source>C&amp;olumns</source>
        <translation>Spal&amp;ten</translation>
    </message>
    <message>
        <source>Message list columns</source>
        <translation>Spalten der Nachrichtenliste</translation>
    </message>
    <message>
        <source>Click to sort, drag to reorder, right-click to choose columns</source>
        <translation>Klicken zum Sortieren, Ziehen zum Verschieben, Rechtsklick zur Spaltenauswahl</translation>
    </message>
    <message>
        <source>Restore &amp;default columns</source>
        <translation>&amp;Standardspalten wiederherstellen</translation>
    </message>
    <message>
        <source>Add &amp;payload or header column…</source>
        <translation>&amp;Payload- oder Header-Spalte hinzufügen…</translation>
    </message>
    <message>
        <source>&amp;Remove column</source>
        <translation>Spalte &amp;entfernen</translation>
    </message>
    <message>
        <source>Add &amp;payload column…</source>
        <translation>&amp;Payload-Spalte hinzufügen…</translation>
    </message>
</context>
<context>
    <name>dlo::LetterCopy</name>
    <message>
        <source>No connection is open.</source>
        <translation>Keine Verbindung geöffnet.</translation>
    </message>
    <message>
        <source>The message list is empty.</source>
        <translation>Die Nachrichtenliste ist leer.</translation>
    </message>
    <message>
        <source>Nothing was copied: the data exceeds %1. Export it to a file instead.</source>
        <translation>Nichts kopiert: Die Daten überschreiten %1. Exportieren Sie sie in eine Datei.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) copied.</source>
        <translation>
            <numerusform>%Ln Nachricht kopiert.</numerusform>
            <numerusform>%Ln Nachrichten kopiert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln decrypted or oversized payload(s) omitted. Use Export to include them.</source>
        <translation>
            <numerusform>%Ln entschlüsselte oder zu große Payload ausgelassen. Ein Export kann sie enthalten.</numerusform>
            <numerusform>%Ln entschlüsselte oder zu große Payloads ausgelassen. Ein Export kann sie enthalten.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::LetterHeading</name>
    <message>
        <source>More</source>
        <translation>Mehr</translation>
    </message>
    <message>
        <source>Less</source>
        <translation>Weniger</translation>
    </message>
    <message>
        <source>Error message</source>
        <translation>Fehlermeldung</translation>
    </message>
    <message>
        <source>Full error text</source>
        <translation>Vollständiger Fehlertext</translation>
    </message>
    <message>
        <source>No error reported</source>
        <translation>Kein Fehler gemeldet</translation>
    </message>
    <message>
        <source>partition removed</source>
        <translation>Partition entfernt</translation>
    </message>
    <message>
        <source>Show the full error text</source>
        <translation>Vollständigen Fehlertext anzeigen</translation>
    </message>
    <message>
        <source>Collapse the error text</source>
        <translation>Fehlertext einklappen</translation>
    </message>
    <message>
        <source>Failure time not reported</source>
        <translation>Fehlerzeitpunkt nicht gemeldet</translation>
    </message>
    <message>
        <source>Failure time, retries, queue, partition and consumer group</source>
        <translation>Fehlerzeit, Wiederholungen, Queue, Partition und Consumer-Gruppe</translation>
    </message>
    <message>
        <source>Also failed in: %1</source>
        <comment>consumer groups</comment>
        <translation>Auch fehlgeschlagen in: %1</translation>
    </message>
    <message>
        <source>no retries</source>
        <translation>0 Retries</translation>
    </message>
    <message numerus="yes">
        <source>%Ln retry(s)</source>
        <translation>
            <numerusform>%Ln Retry</numerusform>
            <numerusform>%Ln Retries</numerusform>
        </translation>
    </message>
    <message>
        <source>Failed at %1</source>
        <translation>Fehlgeschlagen: %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln receive(s), including reads</source>
        <translation>
            <numerusform>%Ln Empfang, Lesen eingerechnet</numerusform>
            <numerusform>%Ln Empfänge, Lesen eingerechnet</numerusform>
        </translation>
    </message>
    <message>
        <source>Compare…</source>
        <translation>Vergleichen…</translation>
    </message>
    <message>
        <source>Compare with healthy messages from a file to find the faulty field</source>
        <translation>Mit intakten Nachrichten aus einer Datei vergleichen, um das fehlerhafte Feld zu finden</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
</context>
<context>
    <name>dlo::LetterPane</name>
    <message>
        <source>The broker did not decrypt the payload. %1</source>
        <translation>Der Broker hat die Payload nicht entschlüsselt. %1</translation>
    </message>
    <message>
        <source>&amp;Payload</source>
        <translation>&amp;Payload</translation>
    </message>
    <message>
        <source>De&amp;tails</source>
        <translation>De&amp;tails</translation>
    </message>
    <message>
        <source>&amp;Payload •</source>
        <translation>&amp;Payload •</translation>
    </message>
    <message>
        <source>H&amp;istory</source>
        <translation>&amp;Verlauf</translation>
    </message>
    <message>
        <source>Select a message to see its error and payload.</source>
        <translation>Wählen Sie eine Nachricht aus, um Fehler und Payload zu sehen.</translation>
    </message>
    <message>
        <source>Open a connection and select a message to see its error and payload.</source>
        <translation>Öffnen Sie eine Verbindung und wählen Sie eine Nachricht aus, um Fehler und Payload zu sehen.</translation>
    </message>
    <message>
        <source>Your draft is kept here and can be copied.</source>
        <translation>Ihr Entwurf bleibt hier erhalten und kann kopiert werden.</translation>
    </message>
    <message>
        <source>He&amp;aders •</source>
        <translation>H&amp;eader •</translation>
    </message>
    <message>
        <source>He&amp;aders</source>
        <translation>H&amp;eader</translation>
    </message>
    <message>
        <source>This message is no longer in the DLQ.</source>
        <translation>Diese Nachricht ist nicht mehr in der DLQ.</translation>
    </message>
    <message>
        <source>Requesting the decrypted payload from the broker…</source>
        <translation>Entschlüsselte Payload wird vom Broker abgerufen…</translation>
    </message>
    <message>
        <source>Trying the decryption keys…</source>
        <translation>Schlüssel werden ausprobiert…</translation>
    </message>
    <message>
        <source>Preparing the message…</source>
        <translation>Nachricht wird vorbereitet…</translation>
    </message>
    <message>
        <source>Loading the draft…</source>
        <translation>Entwurf wird geladen…</translation>
    </message>
    <message>
        <source>Loading the payload…</source>
        <translation>Payload wird geladen…</translation>
    </message>
    <message>
        <source>The broker returned no payload to send.</source>
        <translation>Der Broker hat keine Payload zum Senden geliefert.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) selected</source>
        <translation>
            <numerusform>%Ln Nachricht ausgewählt</numerusform>
            <numerusform>%Ln Nachrichten ausgewählt</numerusform>
        </translation>
    </message>
    <message>
        <source>This is the original message inside a failure record. Republish sends only this.</source>
        <translation>Dies ist die ursprüngliche Nachricht aus einem Fehlerbericht. Nur sie wird neu veröffentlicht.</translation>
    </message>
    <message>
        <source>This message is no longer in the DLQ. It may have been redriven or deleted.</source>
        <translation>Diese Nachricht ist nicht mehr in der DLQ. Sie wurde möglicherweise erneut gesendet oder gelöscht.</translation>
    </message>
    <message>
        <source>Fai&amp;lure</source>
        <translation>&amp;Fehler</translation>
    </message>
    <message>
        <source>This message has left the list: its state changed, or retention removed it.</source>
        <translation>Diese Nachricht ist nicht mehr in der Liste: Ihr Status hat sich geändert oder ihre Aufbewahrungsfrist ist abgelaufen.</translation>
    </message>
    <message>
        <source>This message has left the list.</source>
        <translation>Diese Nachricht hat die Liste verlassen.</translation>
    </message>
    <message>
        <source>Your run has processed this message.</source>
        <translation>Ihr Lauf hat diese Nachricht verarbeitet.</translation>
    </message>
</context>
<context>
    <name>dlo::LetterTableModel</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>Retries</translation>
    </message>
    <message>
        <source>Transaction ID</source>
        <translation>Transaktions-ID</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Message ID</source>
        <translation>Nachrichten-ID</translation>
    </message>
    <message>
        <source>Row ID</source>
        <translation>Zeilen-ID</translation>
    </message>
    <message>
        <source>Not reported</source>
        <translation>Nicht gemeldet</translation>
    </message>
    <message>
        <source>not reported</source>
        <translation>nicht gemeldet</translation>
    </message>
    <message>
        <source>This message has an unsent draft.</source>
        <translation>Diese Nachricht hat einen nicht gesendeten Entwurf.</translation>
    </message>
    <message>
        <source>Consumer group</source>
        <translation>Consumer-Gruppe</translation>
    </message>
    <message>
        <source>Failed (%1)</source>
        <comment>a time zone</comment>
        <translation>Fehlerzeit (%1)</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>Enqueued (%1)</source>
        <comment>a time zone</comment>
        <translation>Eingereiht (%1)</translation>
    </message>
    <message>
        <source>Expires (%1)</source>
        <comment>a time zone</comment>
        <translation>Läuft ab (%1)</translation>
    </message>
    <message>
        <source>Redriven</source>
        <translation>Zurückgeführt</translation>
    </message>
    <message>
        <source>Discarded</source>
        <translation>Verworfen</translation>
    </message>
    <message>
        <source>Open</source>
        <comment>a message that is not handled yet</comment>
        <translation>Offen</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Not in this message</source>
        <translation>Nicht in dieser Nachricht</translation>
    </message>
    <message>
        <source>Receives</source>
        <translation>Empfangsvorgänge</translation>
    </message>
    <message numerus="yes">
        <source>Failed again after %Ln redrive(s).</source>
        <translation>
            <numerusform>Nach %Ln Redrive erneut fehlgeschlagen.</numerusform>
            <numerusform>Nach %Ln Redrives erneut fehlgeschlagen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>Topic</translation>
    </message>
    <message>
        <source>Key</source>
        <comment>of a Kafka record</comment>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>Payload</translation>
    </message>
</context>
<context>
    <name>dlo::LetterTableView</name>
    <message>
        <source>Dead letters</source>
        <translation>Dead Letters</translation>
    </message>
</context>
<context>
    <name>dlo::LettersPane</name>
    <message>
        <source>Connecting to %1…</source>
        <translation>Verbindung zu %1 wird hergestellt…</translation>
    </message>
    <message>
        <source>Open a connection to see its dead letters.</source>
        <translation>Öffnen Sie eine Verbindung, um ihre Dead Letters zu sehen.</translation>
    </message>
    <message>
        <source>Could not connect to %1.</source>
        <translation>Verbindung zu %1 fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Loading messages…</source>
        <translation>Nachrichten werden geladen…</translation>
    </message>
    <message>
        <source>The broker returned messages, but none of them is readable.</source>
        <translation>Der Broker hat Nachrichten geliefert, aber keine davon ist lesbar.</translation>
    </message>
    <message>
        <source>The DLQ has messages, but none could be retrieved right now.</source>
        <translation>Die DLQ enthält Nachrichten, aber derzeit ließ sich keine abrufen.</translation>
    </message>
    <message>
        <source>No dead letters.</source>
        <translation>Keine Dead Letters.</translation>
    </message>
    <message>
        <source>Could not load the messages.</source>
        <translation>Die Nachrichten konnten nicht geladen werden.</translation>
    </message>
    <message>
        <source>Select a queue or consumer group to see its dead letters.</source>
        <translation>Wählen Sie eine Queue oder Consumer-Gruppe, um ihre Dead Letters zu sehen.</translation>
    </message>
    <message>
        <source>Clear fil&amp;ter</source>
        <translation>Fil&amp;ter zurücksetzen</translation>
    </message>
    <message>
        <source>Clear filter</source>
        <translation>Filter zurücksetzen</translation>
    </message>
    <message>
        <source>No matches in this time range.</source>
        <translation>Keine Treffer in diesem Zeitraum.</translation>
    </message>
    <message>
        <source>No matches.</source>
        <translation>Keine Treffer.</translation>
    </message>
    <message>
        <source>No handled dead letters.</source>
        <translation>Keine bearbeiteten Dead Letters.</translation>
    </message>
    <message>
        <source>No open dead letters.</source>
        <translation>Keine offenen Dead Letters.</translation>
    </message>
    <message>
        <source>Messages have not been read yet. See the notice below.</source>
        <translation>Die Nachrichten wurden noch nicht gelesen. Beachten Sie den Hinweis unten.</translation>
    </message>
    <message>
        <source>Loading was stopped. Press F5 to load the messages.</source>
        <translation>Das Laden wurde angehalten. F5 lädt die Nachrichten.</translation>
    </message>
</context>
<context>
    <name>dlo::LimitationNotice</name>
    <message>
        <source>Check again</source>
        <translation>Erneut prüfen</translation>
    </message>
    <message>
        <source>Check whether the broker is fully available now</source>
        <translation>Prüfen, ob der Broker jetzt vollständig verfügbar ist</translation>
    </message>
</context>
<context>
    <name>dlo::LinkBar</name>
    <message>
        <source>Links for this message</source>
        <translation>Links zu dieser Nachricht</translation>
    </message>
    <message>
        <source>Opens %1 in the browser</source>
        <translation>Öffnet %1 im Browser</translation>
    </message>
</context>
<context>
    <name>dlo::LinkController</name>
    <message>
        <source>“%1” (%2 at %3)</source>
        <translation>„%1“ (%2 unter %3)</translation>
    </message>
    <message>
        <source>No connection is open.</source>
        <translation>Keine Verbindung geöffnet.</translation>
    </message>
    <message>
        <source>This file names no broker.</source>
        <translation>Diese Datei nennt keinen Broker.</translation>
    </message>
    <message>
        <source>Link to the list copied.</source>
        <translation>Link zur Liste kopiert.</translation>
    </message>
    <message>
        <source>Link to the message copied.</source>
        <translation>Link zur Nachricht kopiert.</translation>
    </message>
    <message>
        <source>Link to the list copied without the filter, which may contain masked or decrypted data.</source>
        <translation>Link zur Liste ohne den Filter kopiert, weil dieser maskierte oder entschlüsselte Daten enthalten kann.</translation>
    </message>
    <message>
        <source>Link to the filtered list copied.</source>
        <translation>Link zur gefilterten Liste kopiert.</translation>
    </message>
    <message>
        <source>You have no connection to %1.</source>
        <translation>Sie haben keine Verbindung zu %1.</translation>
    </message>
    <message>
        <source>If you trust that address, add a connection to it and try again.</source>
        <translation>Wenn Sie dieser Adresse vertrauen, legen Sie eine Verbindung dorthin an und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Choose a connection</source>
        <translation>Verbindung wählen</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Which of your connections leads to %1?</source>
        <translation>Welche Ihrer Verbindungen führt zu %1?</translation>
    </message>
    <message>
        <source>%1 has no open messages with the linked failure cause.</source>
        <translation>%1 hat keine offenen Nachrichten mit der verlinkten Fehlerursache.</translation>
    </message>
    <message>
        <source>They may have been redriven or deleted.</source>
        <translation>Sie wurden vielleicht erneut zugestellt oder gelöscht.</translation>
    </message>
    <message>
        <source>The linked message was not found in %1.</source>
        <translation>Die verlinkte Nachricht wurde in %1 nicht gefunden.</translation>
    </message>
    <message>
        <source>It may have been redriven or deleted.</source>
        <translation>Sie wurde vielleicht erneut zugestellt oder gelöscht.</translation>
    </message>
</context>
<context>
    <name>dlo::LinkTemplatesForm</name>
    <message>
        <source>Link templates</source>
        <translation>Linkvorlagen</translation>
    </message>
    <message>
        <source>The trace ID</source>
        <translation>Die Trace-ID</translation>
    </message>
    <message>
        <source>A header</source>
        <translation>Ein Header</translation>
    </message>
    <message>
        <source>A payload field</source>
        <translation>Ein Feld der Payload</translation>
    </message>
    <message>
        <source>The failure time, in ISO 8601</source>
        <translation>Der Fehlerzeitpunkt in ISO 8601</translation>
    </message>
    <message>
        <source>15 minutes before it, in epoch milliseconds</source>
        <translation>15 Minuten davor, in Epoch-Millisekunden</translation>
    </message>
    <message>
        <source>Links lead from a message to your log or tracing tool. Write one “Name = URL” per line.</source>
        <translation>Links führen von einer Nachricht zu Ihrem Log- oder Tracing-Werkzeug. Schreiben Sie ein „Name = URL“ pro Zeile.</translation>
    </message>
    <message>
        <source>Link temp&amp;lates:</source>
        <translation>&amp;Linkvorlagen:</translation>
    </message>
    <message>
        <source>Links: %1</source>
        <translation>Links: %1</translation>
    </message>
</context>
<context>
    <name>dlo::ListNotices</name>
    <message>
        <source>Retry</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Rebind…</source>
        <translation>Neu binden…</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>The connection is back. Refresh to load the messages.</source>
        <translation>Die Verbindung ist wiederhergestellt. Aktualisieren Sie, um die Nachrichten zu laden.</translation>
    </message>
</context>
<context>
    <name>dlo::ListStatus</name>
    <message>
        <source>%1 selected</source>
        <translation>%1 ausgewählt</translation>
    </message>
    <message>
        <source>calculating…</source>
        <translation>wird berechnet…</translation>
    </message>
    <message>
        <source>failed %1</source>
        <comment>a time, or a range: 09:40 to 09:55</comment>
        <translation>fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Refresh the list</source>
        <translation>Die Liste aktualisieren</translation>
    </message>
    <message>
        <source>Message list summary</source>
        <translation>Zusammenfassung der Nachrichtenliste</translation>
    </message>
    <message>
        <source>Loading messages</source>
        <translation>Nachrichten werden geladen</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stoppen</translation>
    </message>
    <message>
        <source>Stop loading and keep the messages loaded so far</source>
        <translation>Laden stoppen und bereits geladene Nachrichten behalten</translation>
    </message>
    <message>
        <source>Stop loading</source>
        <translation>Laden stoppen</translation>
    </message>
    <message>
        <source>Resume loading</source>
        <translation>Laden fortsetzen</translation>
    </message>
    <message>
        <source>Resume where loading stopped, without reading messages twice</source>
        <translation>An der unterbrochenen Stelle fortsetzen, ohne Nachrichten doppelt zu lesen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln new message(s) (F5)</source>
        <translation>
            <numerusform>%Ln neue Nachricht (F5)</numerusform>
            <numerusform>%Ln neue Nachrichten (F5)</numerusform>
        </translation>
    </message>
    <message>
        <source>The DLQ may have changed (F5)</source>
        <translation>Die DLQ kann sich geändert haben (F5)</translation>
    </message>
    <message>
        <source>Now %1 in the DLQ (F5)</source>
        <translation>Jetzt %1 in der DLQ (F5)</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1 of at least %2</source>
        <translation>%1 von mindestens %2</translation>
    </message>
    <message>
        <source>searching…</source>
        <translation>Suche läuft…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln left out: the filtered value is unknown</source>
        <translation>
            <numerusform>%Ln ausgelassen: Der gefilterte Wert ist unbekannt</numerusform>
            <numerusform>%Ln ausgelassen: Der gefilterte Wert ist unbekannt</numerusform>
        </translation>
    </message>
    <message>
        <source>by record timestamp, which may be that of the source</source>
        <translation>nach Record-Zeitstempel, der von der Quelle stammen kann</translation>
    </message>
    <message numerus="yes">
        <source>%Ln unreadable row(s) not shown</source>
        <translation>
            <numerusform>%Ln unlesbare Zeile nicht angezeigt</numerusform>
            <numerusform>%Ln unlesbare Zeilen nicht angezeigt</numerusform>
        </translation>
    </message>
    <message>
        <source>transaction ID: %1</source>
        <translation>Transaktions-ID: %1</translation>
    </message>
    <message numerus="yes">
        <source>broker error at row(s) %1</source>
        <translation>
            <numerusform>Broker-Fehler in Zeile %1</numerusform>
            <numerusform>Broker-Fehler in den Zeilen %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 loaded</source>
        <translation>%1 geladen</translation>
    </message>
    <message>
        <source>%1 msg/s</source>
        <translation>%1 Nachr./s</translation>
    </message>
    <message>
        <source>stopped: there may be more</source>
        <translation>gestoppt: möglicherweise unvollständig</translation>
    </message>
    <message>
        <source>cannot write the temporary file (%1): messages stay in memory</source>
        <translation>temporäre Datei nicht beschreibbar (%1): Nachrichten bleiben im Arbeitsspeicher</translation>
    </message>
    <message>
        <source>cache limit exceeded: payloads that may have been encrypted are not written to disk</source>
        <translation>Cache-Limit überschritten: möglicherweise entschlüsselte Payloads werden nicht ausgelagert</translation>
    </message>
    <message>
        <source>messages with no failure time are hidden</source>
        <translation>Nachrichten ohne Fehlerzeitpunkt sind ausgeblendet</translation>
    </message>
    <message>
        <source>Filter: %1</source>
        <translation>Filter: %1</translation>
    </message>
</context>
<context>
    <name>dlo::LookupForm</name>
    <message>
        <source>CSV file</source>
        <translation>CSV-Datei</translation>
    </message>
    <message>
        <source>CSV files (*.csv *.tsv *.txt);;All files (*)</source>
        <translation>CSV-Dateien (*.csv *.tsv *.txt);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Neu laden</translation>
    </message>
    <message>
        <source>Save template…</source>
        <translation>Vorlage speichern…</translation>
    </message>
    <message>
        <source>orderId, key or header:NAME. For another heading: orderId=Order no.</source>
        <translation>orderId, key oder header:NAME. Bei anderer Überschrift: orderId=Bestellnr.</translation>
    </message>
    <message>
        <source>Write a CSV file with the matched field of each message, even if it was decrypted</source>
        <translation>CSV-Datei mit dem Schlüsselfeld jeder Nachricht schreiben, auch wenn es entschlüsselt wurde</translation>
    </message>
    <message>
        <source>Match:</source>
        <translation>Schlüssel:</translation>
    </message>
    <message>
        <source>Set:</source>
        <translation>Setzen:</translation>
    </message>
    <message>
        <source>CSV file:</source>
        <translation>CSV-Datei:</translation>
    </message>
    <message>
        <source>Choose a CSV file, or save a template to fill in.</source>
        <translation>Wählen Sie eine CSV-Datei oder speichern Sie eine Vorlage zum Ausfüllen.</translation>
    </message>
    <message>
        <source>Reading the CSV file…</source>
        <translation>CSV-Datei wird gelesen…</translation>
    </message>
    <message>
        <source>Save template</source>
        <translation>Vorlage speichern</translation>
    </message>
    <message>
        <source>Could not save the template: %1</source>
        <translation>Die Vorlage konnte nicht gespeichert werden: %1</translation>
    </message>
    <message numerus="yes">
        <source>Saved %Ln row(s). Fill in the file, then choose Reload.</source>
        <translation>
            <numerusform>%Ln Zeile gespeichert. Füllen Sie die Datei aus und wählen Sie dann „Neu laden“.</numerusform>
            <numerusform>%Ln Zeilen gespeichert. Füllen Sie die Datei aus und wählen Sie dann „Neu laden“.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The field was not found in %Ln message(s).</source>
        <translation>
            <numerusform>Das Feld wurde in %Ln Nachricht nicht gefunden.</numerusform>
            <numerusform>Das Feld wurde in %Ln Nachrichten nicht gefunden.</numerusform>
        </translation>
    </message>
    <message>
        <source>The file contains decrypted values.</source>
        <translation>Die Datei enthält entschlüsselte Werte.</translation>
    </message>
    <message>
        <source>Under Match, enter the field that identifies a message.</source>
        <translation>Geben Sie unter „Schlüssel“ das Feld ein, das eine Nachricht identifiziert.</translation>
    </message>
</context>
<context>
    <name>dlo::MainWindow</name>
    <message>
        <source>Dead Letter Office</source>
        <translation>Dead Letter Office</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>%1 – Dead Letter Office</source>
        <translation>%1 – Dead Letter Office</translation>
    </message>
    <message>
        <source>The start page is already shown.</source>
        <translation>Die Startseite wird bereits angezeigt.</translation>
    </message>
    <message>
        <source>this review</source>
        <comment>All dead letters of …</comment>
        <translation>dieser Vorschau</translation>
    </message>
    <message>
        <source>Open the Messages tab of a queue first.</source>
        <translation>Öffnen Sie zuerst den Tab „Nachrichten“ einer Queue.</translation>
    </message>
    <message>
        <source>Open a queue first.</source>
        <translation>Öffnen Sie zuerst eine Queue.</translation>
    </message>
</context>
<context>
    <name>dlo::ManualWindow</name>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Zurück</translation>
    </message>
    <message>
        <source>Manual – Dead Letter Office</source>
        <translation>Handbuch – Dead Letter Office</translation>
    </message>
    <message>
        <source>Search the manual</source>
        <translation>Handbuch durchsuchen</translation>
    </message>
    <message>
        <source>Pages and search results</source>
        <translation>Seiten und Suchergebnisse</translation>
    </message>
    <message>
        <source>Manual page</source>
        <translation>Handbuchseite</translation>
    </message>
    <message>
        <source>No matches.</source>
        <translation>Keine Treffer.</translation>
    </message>
    <message>
        <source>This file is in the source code, not in the manual:</source>
        <translation>Diese Datei gehört zum Quellcode, nicht zum Handbuch:</translation>
    </message>
    <message>
        <source>To read this page, copy its address into your browser:</source>
        <translation>Kopieren Sie diese Adresse in Ihren Browser, um die Seite zu lesen:</translation>
    </message>
</context>
<context>
    <name>dlo::MarkDialog</name>
    <message>
        <source>&amp;Mark as DLQ</source>
        <translation>Als DLQ &amp;markieren</translation>
    </message>
    <message>
        <source>Set default destination</source>
        <translation>Standardziel festlegen</translation>
    </message>
    <message>
        <source>Mark as DLQ</source>
        <translation>Als DLQ markieren</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>Optional</source>
        <translation>Optional</translation>
    </message>
    <message>
        <source>Queue:</source>
        <translation>Queue:</translation>
    </message>
    <message>
        <source>Default &amp;destination:</source>
        <translation>Standard&amp;ziel:</translation>
    </message>
    <message>
        <source>Messages that name no source queue are redriven to the default destination. The mark is saved with this connection; nothing changes on the broker.</source>
        <translation>Nachrichten ohne Angabe einer Quell-Queue gehen beim Redrive an das Standardziel. Die Markierung wird mit dieser Verbindung gespeichert; auf dem Broker ändert sich nichts.</translation>
    </message>
    <message>
        <source>This queue has messages in flight, so it may have a consumer.</source>
        <translation>In dieser Queue werden gerade Nachrichten verarbeitet. Sie hat möglicherweise einen Consumer.</translation>
    </message>
    <message>
        <source>Mark this queue only if it holds nothing but dead letters.</source>
        <translation>Markieren Sie diese Queue nur, wenn sie ausschließlich Dead Letters enthält.</translation>
    </message>
    <message>
        <source>This queue has its own DLQ, so it is probably live.</source>
        <translation>Diese Queue hat eine eigene DLQ und ist daher wahrscheinlich aktiv.</translation>
    </message>
    <message>
        <source>The live-queue guard does not apply to a marked queue: its messages are treated like any other dead letters.</source>
        <translation>Der Schutz für Live-Queues gilt für markierte Queues nicht: Ihre Nachrichten werden wie die jeder anderen DLQ behandelt.</translation>
    </message>
    <message>
        <source>Mark it as &amp;live instead, so that checks do not take it for an error queue</source>
        <translation>Stattdessen als &amp;Live-Queue markieren, damit Prüfungen sie nicht für eine Fehler-Queue halten</translation>
    </message>
    <message>
        <source>&amp;Mark as live</source>
        <translation>Als Live-Queue &amp;markieren</translation>
    </message>
</context>
<context>
    <name>dlo::MaskNotice</name>
    <message>
        <source>Masked</source>
        <translation>Maskiert</translation>
    </message>
    <message>
        <source>Reveal</source>
        <translation>Aufdecken</translation>
    </message>
    <message>
        <source>Show masked data everywhere until you mask it again or switch connections</source>
        <translation>Maskierte Daten überall anzeigen, bis Sie sie wieder maskieren oder die Verbindung wechseln</translation>
    </message>
</context>
<context>
    <name>dlo::MaskReview</name>
    <message>
        <source>Masking rules</source>
        <translation>Maskierungsregeln</translation>
    </message>
    <message>
        <source>Another field to hide</source>
        <translation>Weiteres auszublendendes Feld</translation>
    </message>
    <message>
        <source>Another field, such as notes, /customer/city or header:user</source>
        <translation>Weiteres Feld, etwa notes, /customer/city oder header:user</translation>
    </message>
    <message>
        <source>&amp;Hide</source>
        <translation>Aus&amp;blenden</translation>
    </message>
    <message>
        <source>Looking for private data…</source>
        <translation>Vertrauliche Daten werden gesucht…</translation>
    </message>
    <message>
        <source>Nothing else looks private, but free text can hold anything.</source>
        <translation>Sonst wirkt nichts vertraulich, aber Freitext kann alles enthalten.</translation>
    </message>
    <message>
        <source>Rows that still look private: %1. Select a check box to hide one.</source>
        <translation>Zeilen, die noch vertraulich wirken: %1. Aktivieren Sie zum Ausblenden das Kontrollkästchen.</translation>
    </message>
    <message>
        <source>Payloads that are hidden whole because the rules cannot read them: %L1.</source>
        <translation>Ganz ausgeblendete Payloads, die die Regeln nicht lesen können: %L1.</translation>
    </message>
    <message>
        <source>The counts are from a sample of %L1 messages.</source>
        <translation>Die Zahlen stammen aus einer Stichprobe von %L1 Nachrichten.</translation>
    </message>
</context>
<context>
    <name>dlo::MaskReviewModel</name>
    <message>
        <source>Hide</source>
        <translation>Ausblenden</translation>
    </message>
    <message>
        <source>Values</source>
        <translation>Werte</translation>
    </message>
    <message>
        <source>Example</source>
        <translation>Beispiel</translation>
    </message>
    <message>
        <source>%L1 readable</source>
        <translation>%L1 lesbar</translation>
    </message>
    <message>
        <source>%L1 hidden</source>
        <translation>%L1 maskiert</translation>
    </message>
    <message>
        <source>none found</source>
        <translation>keine gefunden</translation>
    </message>
    <message>
        <source>One of the connection&apos;s masking rules</source>
        <translation>Eine Maskierungsregel der Verbindung</translation>
    </message>
</context>
<context>
    <name>dlo::MaskRulesDialog</name>
    <message>
        <source>Masking rules</source>
        <translation>Maskierungsregeln</translation>
    </message>
    <message>
        <source>Payload fields</source>
        <translation>Payload-Felder</translation>
    </message>
    <message>
        <source>Header names</source>
        <translation>Header-Namen</translation>
    </message>
    <message>
        <source>For example Authorization</source>
        <translation>Zum Beispiel Authorization</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
    <message>
        <source>Select a message to preview the rules.</source>
        <translation>Wählen Sie eine Nachricht für die Vorschau aus.</translation>
    </message>
    <message>
        <source>&amp;Header names (one per line):</source>
        <translation>&amp;Header-Namen (einer pro Zeile):</translation>
    </message>
    <message>
        <source>&amp;Preview:</source>
        <translation>&amp;Vorschau:</translation>
    </message>
    <message>
        <source>&amp;Preview (saved rules still apply):</source>
        <translation>&amp;Vorschau (gespeicherte Regeln gelten weiter):</translation>
    </message>
    <message>
        <source>“%1” is not a JSON Pointer (/customer/name) or a JSONPath ($..email).</source>
        <translation>„%1“ ist weder ein JSON Pointer (/customer/name) noch ein JSONPath ($..email).</translation>
    </message>
    <message>
        <source>For example email or /customer/name</source>
        <translation>Zum Beispiel email oder /customer/name</translation>
    </message>
    <message>
        <source>These rules hide data of “%1” on screen, in tickets and in incident files. Sent messages, exports and the command line are not masked.</source>
        <translation>Diese Regeln blenden Daten von „%1“ auf dem Bildschirm, in Tickets und in Vorfallsdateien aus. Gesendete Nachrichten, Exporte und die Kommandozeile werden nicht maskiert.</translation>
    </message>
    <message>
        <source>Payload &amp;fields (one name or path per line):</source>
        <translation>Payload-&amp;Felder (ein Name oder Pfad pro Zeile):</translation>
    </message>
</context>
<context>
    <name>dlo::MaskedTabs</name>
    <message>
        <source>Decoded as %1.</source>
        <translation>Dekodiert als %1.</translation>
    </message>
    <message>
        <source>Masking…</source>
        <translation>Wird maskiert…</translation>
    </message>
    <message>
        <source>Masked payload</source>
        <translation>Maskierte Payload</translation>
    </message>
    <message>
        <source>Masked headers</source>
        <translation>Maskierte Header</translation>
    </message>
    <message>
        <source>No headers</source>
        <translation>Keine Header</translation>
    </message>
    <message>
        <source>Your draft is not shown, but Republish sends it.</source>
        <translation>Ihr Entwurf wird nicht angezeigt, aber beim Neuveröffentlichen gesendet.</translation>
    </message>
    <message>
        <source>Read-only view.</source>
        <translation>Schreibgeschützte Ansicht.</translation>
    </message>
</context>
<context>
    <name>dlo::MaskingController</name>
    <message>
        <source>&amp;Masking rules…</source>
        <translation>Maskierungs&amp;regeln…</translation>
    </message>
    <message>
        <source>Revea&amp;l masked data</source>
        <translation>Maskierte Daten au&amp;fdecken</translation>
    </message>
    <message>
        <source>Choose the payload fields and headers to hide on this connection</source>
        <translation>Payload-Felder und Header wählen, die für diese Verbindung verborgen werden</translation>
    </message>
    <message>
        <source>Show masked data until you mask it again or switch connections</source>
        <translation>Maskierte Daten anzeigen, bis Sie sie wieder maskieren oder die Verbindung wechseln</translation>
    </message>
    <message>
        <source>No connection is open.</source>
        <translation>Keine Verbindung geöffnet.</translation>
    </message>
    <message>
        <source>No masking rules are set.</source>
        <translation>Es sind keine Maskierungsregeln festgelegt.</translation>
    </message>
    <message>
        <source>Data revealed</source>
        <translation>Daten aufgedeckt</translation>
    </message>
    <message>
        <source>Data masked</source>
        <translation>Daten maskiert</translation>
    </message>
    <message>
        <source>Mask the data again</source>
        <translation>Daten wieder maskieren</translation>
    </message>
    <message>
        <source>Reveal masked data</source>
        <translation>Maskierte Daten aufdecken</translation>
    </message>
</context>
<context>
    <name>dlo::Menus</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>&amp;Redrive</source>
        <translation>&amp;Redrive</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>&amp;Message</source>
        <translation>&amp;Nachricht</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Bearbeiten</translation>
    </message>
    <message>
        <source>&amp;Go to</source>
        <translation>Ge&amp;he zu</translation>
    </message>
    <message>
        <source>Connec&amp;tion</source>
        <translation>&amp;Verbindung</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>&amp;Redrive by</source>
        <translation>&amp;Redrive per</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <translation>&amp;Verlauf</translation>
    </message>
    <message>
        <source>&amp;Queue</source>
        <translation>&amp;Queue</translation>
    </message>
    <message>
        <source>&amp;Masking</source>
        <translation>Maskierun&amp;g</translation>
    </message>
    <message>
        <source>&amp;Panes</source>
        <translation>&amp;Bereiche</translation>
    </message>
    <message>
        <source>&amp;Zoom</source>
        <translation>&amp;Zoom</translation>
    </message>
    <message>
        <source>&amp;Fix</source>
        <translation>&amp;Korrektur</translation>
    </message>
</context>
<context>
    <name>dlo::MessageReview</name>
    <message>
        <source>Replay message</source>
        <translation>Replay ausführen</translation>
    </message>
    <message>
        <source>Republish message</source>
        <translation>Nachricht neu veröffentlichen</translation>
    </message>
    <message>
        <source>Discard message</source>
        <translation>Nachricht verwerfen</translation>
    </message>
    <message>
        <source>Marks message %1 in %2 as discarded without redriving it. It stays on the broker until retention removes it, and can be reopened.</source>
        <translation>Markiert Nachricht %1 in %2 ohne Redrive als verworfen. Sie bleibt bis zum Ende der Aufbewahrungsfrist auf dem Broker und kann wieder geöffnet werden.</translation>
    </message>
    <message>
        <source>Marks message %1 in %2 as discarded without redriving it. It stays on the broker until retention removes it.</source>
        <translation>Markiert Nachricht %1 in %2 ohne Redrive als verworfen. Sie bleibt bis zum Ende der Aufbewahrungsfrist auf dem Broker.</translation>
    </message>
    <message>
        <source>Delete message</source>
        <translation>Nachricht löschen</translation>
    </message>
    <message>
        <source>message %1</source>
        <translation>Nachricht %1</translation>
    </message>
    <message>
        <source>message %1, consumer group %2</source>
        <translation>Nachricht %1, Consumer-Gruppe %2</translation>
    </message>
    <message>
        <source>Deletes the dead letter (%1) from %2 without redriving it. The trash keeps a record of it.</source>
        <translation>Löscht den Dead Letter (%1) ohne Redrive aus %2. Der Papierkorb behält einen Eintrag dazu.</translation>
    </message>
    <message>
        <source>Queue:</source>
        <translation>Queue:</translation>
    </message>
    <message>
        <source>Partition:</source>
        <translation>Partition:</translation>
    </message>
    <message>
        <source>Removed by the broker</source>
        <translation>Vom Broker entfernt</translation>
    </message>
    <message>
        <source>Assigned by the broker</source>
        <translation>Vom Broker vergeben</translation>
    </message>
    <message>
        <source>New transaction ID:</source>
        <translation>Neue Transaktions-ID:</translation>
    </message>
    <message>
        <source>New deduplication ID (FIFO):</source>
        <translation>Neue Deduplizierungs-ID (FIFO):</translation>
    </message>
    <message>
        <source>Redrive ID:</source>
        <translation>Redrive-ID:</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>&amp;Queue:</source>
        <translation>&amp;Queue:</translation>
    </message>
    <message>
        <source>Chosen by the message key</source>
        <translation>Anhand des Nachrichtenschlüssels</translation>
    </message>
    <message>
        <source>FIFO group</source>
        <translation>FIFO-Gruppe</translation>
    </message>
    <message>
        <source>FIFO queues only</source>
        <translation>Nur für FIFO-Queues</translation>
    </message>
    <message>
        <source>Replay sends the payload stored on the broker, without your edits. To send them, use “Republish…”.</source>
        <translation>Replay sendet die auf dem Broker gespeicherte Payload ohne Ihre Änderungen. Um diese zu senden, verwenden Sie „Neu veröffentlichen…“.</translation>
    </message>
    <message>
        <source>The payload is not edited, but the broker may have reformatted it.</source>
        <translation>Die Payload ist nicht bearbeitet, aber der Broker hat sie möglicherweise neu formatiert.</translation>
    </message>
    <message>
        <source>The payload stored on the broker, unchanged.</source>
        <translation>Die auf dem Broker gespeicherte Payload, unverändert.</translation>
    </message>
    <message numerus="yes">
        <source>Payload unchanged: sent byte for byte (%Ln byte(s))</source>
        <translation>
            <numerusform>Payload unverändert: wird bytegenau gesendet (%Ln Byte)</numerusform>
            <numerusform>Payload unverändert: wird bytegenau gesendet (%Ln Byte)</numerusform>
        </translation>
    </message>
    <message>
        <source>The original message is unwrapped and sent byte for byte (%1).</source>
        <translation>Die ursprüngliche Nachricht wird entpackt und Byte für Byte gesendet (%1).</translation>
    </message>
    <message>
        <source>The message returns to its source. For a different destination, use “Replay to…”.</source>
        <translation>Die Nachricht geht an ihre Quelle zurück. Für ein anderes Ziel verwenden Sie „Replay nach…“.</translation>
    </message>
    <message>
        <source>Send the encrypted &amp;envelope as is</source>
        <translation>Verschlüsselten Envelope &amp;unverändert senden</translation>
    </message>
    <message>
        <source>Leave the &amp;original open</source>
        <translation>&amp;Original offen lassen</translation>
    </message>
    <message>
        <source>Keep the &amp;original in the DLQ</source>
        <translation>&amp;Original in der DLQ behalten</translation>
    </message>
    <message>
        <source>On this broker, deleting a dead letter also deletes the stored message and its dead letters in all consumer groups. Consumer groups that have not read it yet never receive it.</source>
        <translation>Bei diesem Broker löscht das Löschen eines Dead Letters auch die gespeicherte Nachricht und ihre Dead Letters in allen Consumer-Gruppen. Consumer-Gruppen, die sie noch nicht gelesen haben, erhalten sie nie.</translation>
    </message>
    <message>
        <source>The payload looks like an encrypted envelope. Consumers can use it only with the same key, and an encrypted queue would encrypt it again. To send it anyway, select the checkbox above.</source>
        <translation>Die Payload sieht wie ein verschlüsselter Envelope aus. Consumer können sie nur mit demselben Schlüssel nutzen, und eine verschlüsselte Queue würde sie erneut verschlüsseln. Um sie trotzdem zu senden, aktivieren Sie die Option oben.</translation>
    </message>
    <message>
        <source>Enter a queue.</source>
        <translation>Geben Sie eine Queue ein.</translation>
    </message>
    <message>
        <source>Enter a partition.</source>
        <translation>Geben Sie eine Partition ein.</translation>
    </message>
    <message>
        <source>This is a FIFO queue. Enter a FIFO group.</source>
        <translation>Dies ist eine FIFO-Queue. Geben Sie eine FIFO-Gruppe ein.</translation>
    </message>
    <message>
        <source>Enter a partition number, or leave the field empty.</source>
        <translation>Geben Sie eine Partitionsnummer ein oder lassen Sie das Feld leer.</translation>
    </message>
    <message>
        <source>Queue name: %1</source>
        <translation>Queue-Name: %1</translation>
    </message>
    <message>
        <source>Partition name: %1</source>
        <translation>Partitionsname: %1</translation>
    </message>
    <message>
        <source>The queue name starts or ends with a space. Remove it.</source>
        <translation>Der Queue-Name beginnt oder endet mit einem Leerzeichen. Entfernen Sie es.</translation>
    </message>
    <message>
        <source>The partition name starts or ends with a space. Remove it.</source>
        <translation>Der Partitionsname beginnt oder endet mit einem Leerzeichen. Entfernen Sie es.</translation>
    </message>
    <message>
        <source>This name contains invisible characters: %1</source>
        <translation>Dieser Name enthält unsichtbare Zeichen: %1</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>Ver&amp;werfen</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>&amp;Löschen</translation>
    </message>
    <message>
        <source>&amp;Replay</source>
        <translation>&amp;Replay ausführen</translation>
    </message>
    <message>
        <source>&amp;Replay to this destination</source>
        <translation>&amp;Replay an dieses Ziel</translation>
    </message>
    <message>
        <source>&amp;Republish and leave open</source>
        <translation>Neu &amp;veröffentlichen und offen lassen</translation>
    </message>
    <message>
        <source>&amp;Republish and mark as redriven</source>
        <translation>Neu &amp;veröffentlichen und markieren</translation>
    </message>
    <message>
        <source>&amp;Republish and keep original</source>
        <translation>Neu &amp;veröffentlichen und Original behalten</translation>
    </message>
    <message>
        <source>&amp;Republish and delete original</source>
        <translation>Neu &amp;veröffentlichen und Original löschen</translation>
    </message>
    <message>
        <source>Someone else has redriven this message. To send it again, select the checkbox above.</source>
        <translation>Jemand anderes hat diese Nachricht erneut zugestellt. Um sie nochmals zu senden, aktivieren Sie das Kontrollkästchen oben.</translation>
    </message>
</context>
<context>
    <name>dlo::MoveController</name>
    <message>
        <source>No connection is open.</source>
        <translation>Keine Verbindung geöffnet.</translation>
    </message>
</context>
<context>
    <name>dlo::MoveDialog</name>
    <message>
        <source>About %1</source>
        <translation>Etwa %1</translation>
    </message>
    <message>
        <source>This cannot be undone. Messages that expire on arrival are not kept in the trash.</source>
        <translation>Dies kann nicht rückgängig gemacht werden. Nachrichten, die beim Eintreffen ablaufen, kommen nicht in den Papierkorb.</translation>
    </message>
    <message>
        <source>E&amp;xport first…</source>
        <translation>Zuerst e&amp;xportieren…</translation>
    </message>
    <message>
        <source>I &amp;accept that expired messages will be lost</source>
        <translation>Ich akzeptiere den &amp;Verlust abgelaufener Nachrichten</translation>
    </message>
    <message>
        <source>Server-side redrive</source>
        <translation>Serverseitiger Redrive</translation>
    </message>
    <message>
        <source>Each message&apos;s source queue</source>
        <translation>Quell-Queue der jeweiligen Nachricht</translation>
    </message>
    <message>
        <source>A server-side redrive or another action is running on this connection. Wait for it to finish or stop it.</source>
        <translation>Auf dieser Verbindung läuft ein serverseitiger Redrive oder eine andere Aktion. Warten Sie das Ende ab oder stoppen Sie den Vorgang.</translation>
    </message>
    <message>
        <source>An earlier action on this queue has an unknown outcome. Resolve it first.</source>
        <translation>Das Ergebnis einer früheren Aktion für diese Queue ist unbekannt. Klären Sie es zuerst.</translation>
    </message>
    <message>
        <source>Select a DLQ in the tree.</source>
        <translation>Wählen Sie im Baum eine DLQ aus.</translation>
    </message>
    <message>
        <source>No queue uses %1 as its DLQ, so the broker has no source queue to redrive to.</source>
        <translation>Keine Queue verwendet %1 als DLQ. Dem Broker fehlt daher die Quell-Queue für den Redrive.</translation>
    </message>
    <message>
        <source>Messages are sent unchanged. They cannot be selected individually, and the journal has no entry per message.</source>
        <translation>Die Nachrichten werden unverändert gesendet. Sie lassen sich nicht einzeln auswählen und werden nicht einzeln im Journal erfasst.</translation>
    </message>
    <message>
        <source>You can stop the redrive, but that does not undo it.</source>
        <translation>Der Redrive lässt sich stoppen, wird dadurch aber nicht rückgängig gemacht.</translation>
    </message>
    <message>
        <source>Once started, the redrive cannot be stopped from here.</source>
        <translation>Nach dem Start lässt sich der Redrive von hier aus nicht stoppen.</translation>
    </message>
    <message>
        <source>The broker redrives all dead letters in %1 at its maximum rate.</source>
        <translation>Der Broker sendet alle Dead Letters in %1 mit maximaler Rate zurück.</translation>
    </message>
    <message>
        <source>&amp;Destination:</source>
        <translation>&amp;Ziel:</translation>
    </message>
    <message>
        <source>Messages:</source>
        <translation>Nachrichten:</translation>
    </message>
    <message>
        <source>Messages older than the destination&apos;s retention period expire on arrival. Load the list to count them.</source>
        <translation>Nachrichten, die älter als die Aufbewahrungsfrist des Ziels sind, laufen beim Eintreffen ab. Laden Sie die Liste, um sie zu zählen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) of %1 listed will expire on arrival: older than the destination&apos;s retention period. Export first, or republish instead.</source>
        <translation>
            <numerusform>%Ln von %1 gelisteten Nachrichten läuft beim Eintreffen ab: älter als die Aufbewahrungsfrist des Ziels. Zuerst exportieren oder stattdessen neu veröffentlichen.</numerusform>
            <numerusform>%Ln von %1 gelisteten Nachrichten laufen beim Eintreffen ab: älter als die Aufbewahrungsfrist des Ziels. Zuerst exportieren oder stattdessen neu veröffentlichen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Expiry could not be checked for %Ln message(s).</source>
        <translation>
            <numerusform>Der Ablauf konnte für %Ln Nachricht nicht geprüft werden.</numerusform>
            <numerusform>Der Ablauf konnte für %Ln Nachrichten nicht geprüft werden.</numerusform>
        </translation>
    </message>
    <message>
        <source>The list is not fully loaded, so many more messages may be lost. They are counted when loading finishes.</source>
        <translation>Die Liste ist nicht vollständig geladen, daher können weit mehr Nachrichten verloren gehen. Sie werden nach dem Laden gezählt.</translation>
    </message>
    <message>
        <source>Not reported</source>
        <translation>Nicht gemeldet</translation>
    </message>
    <message>
        <source>&amp;Redrive all messages</source>
        <translation>&amp;Redrive aller Nachrichten starten</translation>
    </message>
    <message>
        <source>Server-side redrive needs a source queue, and no redrive policy points to %1. Republish the messages instead.</source>
        <translation>Ein serverseitiger Redrive braucht eine Quell-Queue, und keine Redrive-Richtlinie verweist auf %1. Veröffentlichen Sie die Nachrichten stattdessen neu.</translation>
    </message>
</context>
<context>
    <name>dlo::MovePane</name>
    <message>
        <source>From %1 to %2</source>
        <translation>Von %1 nach %2</translation>
    </message>
    <message>
        <source>&amp;Stop redrive</source>
        <translation>Redrive &amp;stoppen</translation>
    </message>
    <message>
        <source>Server-side redrive: %1</source>
        <translation>Serverseitiger Redrive: %1</translation>
    </message>
    <message>
        <source>Redrive progress</source>
        <translation>Redrive-Fortschritt</translation>
    </message>
    <message>
        <source>From %1 to each message&apos;s source queue</source>
        <translation>Von %1 in die jeweilige Quell-Queue</translation>
    </message>
    <message>
        <source>Messages already redriven stay in their destination</source>
        <translation>Bereits zurückgesendete Nachrichten bleiben im Ziel</translation>
    </message>
    <message>
        <source>Your redrive was not started: this one was already running, and the broker allows only one at a time.</source>
        <translation>Ihr Redrive wurde nicht gestartet: Dieser lief bereits, und der Broker erlaubt nur einen gleichzeitig.</translation>
    </message>
    <message>
        <source>Broker response: %1</source>
        <translation>Antwort des Brokers: %1</translation>
    </message>
    <message>
        <source>Messages older than the destination&apos;s retention period expire on arrival. The broker does not report how many.</source>
        <translation>Nachrichten, die älter als die Aufbewahrungsfrist des Ziels sind, laufen beim Eintreffen ab. Der Broker meldet ihre Anzahl nicht.</translation>
    </message>
    <message>
        <source>Status check failed: %1 Retrying…</source>
        <translation>Statusabfrage fehlgeschlagen: %1 Neuer Versuch…</translation>
    </message>
    <message>
        <source>The redrive continues if you quit Dead Letter Office.</source>
        <translation>Der Redrive läuft weiter, wenn Sie Dead Letter Office beenden.</translation>
    </message>
    <message>
        <source>Could not stop the redrive: %1</source>
        <translation>Der Redrive konnte nicht gestoppt werden: %1</translation>
    </message>
    <message>
        <source>%1 · status check failed, retrying</source>
        <translation>%1 · Statusabfrage fehlgeschlagen, neuer Versuch folgt</translation>
    </message>
    <message>
        <source>%1 · repeat failures not checked</source>
        <translation>%1 · erneute Fehlschläge nicht geprüft</translation>
    </message>
    <message>
        <source>Messages moved by a server-side redrive cannot be tracked. Watch the DLQ depth.</source>
        <translation>Nachrichten eines serverseitigen Redrives lassen sich nicht verfolgen. Beobachten Sie die DLQ-Tiefe.</translation>
    </message>
</context>
<context>
    <name>dlo::NextStepController</name>
    <message numerus="yes">
        <source>%Ln message(s) of other queues or consumer groups are not included.</source>
        <translation>
            <numerusform>%Ln Nachricht einer anderen Queue oder Consumer-Gruppe ist nicht enthalten.</numerusform>
            <numerusform>%Ln Nachrichten anderer Queues oder Consumer-Gruppen sind nicht enthalten.</numerusform>
        </translation>
    </message>
    <message>
        <source>The list is incomplete. Only loaded messages are included.</source>
        <translation>Die Liste ist unvollständig. Nur geladene Nachrichten sind enthalten.</translation>
    </message>
    <message>
        <source>Your drafts are not sent.</source>
        <translation>Ihre Entwürfe werden nicht gesendet.</translation>
    </message>
</context>
<context>
    <name>dlo::OverviewModel</name>
    <message numerus="yes">
        <source>%Ln empty queue(s)</source>
        <translation>
            <numerusform>%Ln leere Queue</numerusform>
            <numerusform>%Ln leere Queues</numerusform>
        </translation>
    </message>
    <message>
        <source>All queues</source>
        <translation>Alle Queues</translation>
    </message>
    <message>
        <source>Space: %1</source>
        <translation>Leertaste: %1</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Depth</source>
        <translation>Tiefe</translation>
    </message>
    <message>
        <source>Change</source>
        <comment>of a queue&apos;s depth</comment>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>7 days</source>
        <translation>7 Tage</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>Zu beachten</translation>
    </message>
</context>
<context>
    <name>dlo::OverviewPage</name>
    <message>
        <source>Overview</source>
        <translation>Übersicht</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>Since I last looked</source>
        <translation>Seit meinem letzten Besuch</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Letzte Stunde</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Letzte 24 Stunden</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Letzte 7 Tage</translation>
    </message>
</context>
<context>
    <name>dlo::OverviewTable</name>
    <message>
        <source>Queues of all connections</source>
        <translation>Queues aller Verbindungen</translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more</source>
        <translation>
            <numerusform>und %Ln weitere</numerusform>
            <numerusform>und %Ln weitere</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::OverviewWindow</name>
    <message>
        <source>Overview – Dead Letter Office</source>
        <translation>Übersicht – Dead Letter Office</translation>
    </message>
    <message>
        <source>&amp;Full screen</source>
        <translation>&amp;Vollbild</translation>
    </message>
    <message>
        <source>&amp;Save as image…</source>
        <translation>Als &amp;Bild speichern…</translation>
    </message>
    <message>
        <source>&amp;Close overview</source>
        <translation>Übersicht &amp;schließen</translation>
    </message>
    <message>
        <source>Save overview as image</source>
        <translation>Übersicht als Bild speichern</translation>
    </message>
    <message>
        <source>Could not save the image: %1</source>
        <translation>Das Bild konnte nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Choose another folder or file name.</source>
        <translation>Wählen Sie einen anderen Ordner oder Dateinamen.</translation>
    </message>
</context>
<context>
    <name>dlo::PaceForm</name>
    <message>
        <source>Co&amp;ncurrency:</source>
        <translation>Paralleli&amp;tät:</translation>
    </message>
    <message>
        <source>Rate li&amp;mit:</source>
        <translation>Ratenli&amp;mit:</translation>
    </message>
    <message>
        <source>Stop a partition at its first failure</source>
        <translation>Partition beim ersten Fehler stoppen</translation>
    </message>
    <message>
        <source>&amp;Canary: send</source>
        <translation>&amp;Canary: zuerst</translation>
    </message>
    <message>
        <source>%</source>
        <comment>suffix of a percentage</comment>
        <translation> %</translation>
    </message>
    <message>
        <source>msg/s</source>
        <translation>Nachr./s</translation>
    </message>
    <message>
        <source>(last 20 messages)</source>
        <translation>(letzte 20 Nachrichten)</translation>
    </message>
    <message>
        <source>and continue if none fails within</source>
        <translation>senden, fortsetzen nach fehlerfreien</translation>
    </message>
    <message>
        <source>s</source>
        <translation>s</translation>
    </message>
    <message>
        <source>Rate limit in messages per second</source>
        <translation>Ratenlimit in Nachrichten pro Sekunde</translation>
    </message>
    <message>
        <source>Error rate threshold</source>
        <translation>Schwellenwert der Fehlerquote</translation>
    </message>
    <message>
        <source>Number of canary messages</source>
        <translation>Anzahl der Canary-Nachrichten</translation>
    </message>
    <message>
        <source>Canary wait time in seconds</source>
        <translation>Canary-Wartezeit in Sekunden</translation>
    </message>
    <message>
        <source>Pause if the error rate exceeds</source>
        <translation>Pausieren bei einer Fehlerquote über</translation>
    </message>
    <message>
        <source>Preserve order</source>
        <translation>Reihenfolge beibehalten</translation>
    </message>
    <message>
        <source>Automatic</source>
        <translation>Automatisch</translation>
    </message>
</context>
<context>
    <name>dlo::PaneNavigator</name>
    <message>
        <source>&amp;Next pane</source>
        <translation>&amp;Nächster Bereich</translation>
    </message>
    <message>
        <source>Move the focus to the next pane</source>
        <translation>Den Fokus in den nächsten Bereich setzen</translation>
    </message>
    <message>
        <source>&amp;Previous pane</source>
        <translation>&amp;Vorheriger Bereich</translation>
    </message>
    <message>
        <source>Move the focus to the previous pane</source>
        <translation>Den Fokus in den vorherigen Bereich setzen</translation>
    </message>
    <message>
        <source>Go to the “%1” pane</source>
        <translation>Zum Bereich „%1“ wechseln</translation>
    </message>
</context>
<context>
    <name>dlo::PayloadBar</name>
    <message>
        <source>JSON</source>
        <translation>JSON</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Hex</source>
        <translation>Hex</translation>
    </message>
    <message>
        <source>Fields</source>
        <translation>Felder</translation>
    </message>
    <message>
        <source>Decode</source>
        <translation>Dekodieren</translation>
    </message>
    <message>
        <source>All decoders</source>
        <translation>Alle Decoder</translation>
    </message>
    <message>
        <source>Payload view</source>
        <translation>Payload-Ansicht</translation>
    </message>
    <message>
        <source>Character set</source>
        <translation>Zeichensatz</translation>
    </message>
    <message>
        <source>View the payload through a decoder without changing it</source>
        <translation>Payload dekodiert anzeigen, ohne sie zu ändern</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>Payload</translation>
    </message>
    <message>
        <source>Remove all decoders</source>
        <translation>Alle Decoder entfernen</translation>
    </message>
    <message>
        <source>%1 (partial)</source>
        <translation>%1 (teilweise)</translation>
    </message>
    <message>
        <source>Last decoder: %1</source>
        <translation>Letzter Decoder: %1</translation>
    </message>
    <message>
        <source>Remove the decoders after %1</source>
        <translation>Decoder nach %1 entfernen</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>Suggested</source>
        <translation>Vorschläge</translation>
    </message>
    <message>
        <source>%1 with schema file…</source>
        <translation>%1 mit Schemadatei…</translation>
    </message>
    <message>
        <source>Decoders of this queue…</source>
        <translation>Decoder dieser Queue…</translation>
    </message>
</context>
<context>
    <name>dlo::PayloadColumnDialog</name>
    <message>
        <source>&amp;Add column</source>
        <translation>Spalte &amp;hinzufügen</translation>
    </message>
    <message>
        <source>&amp;Path:</source>
        <translation>&amp;Pfad:</translation>
    </message>
    <message>
        <source>Paths found in these messages</source>
        <translation>Pfade in diesen Nachrichten</translation>
    </message>
    <message>
        <source>Numbers sort before text. Messages without this field come last.</source>
        <translation>Zahlen werden vor Text sortiert. Nachrichten ohne dieses Feld stehen am Ende.</translation>
    </message>
    <message>
        <source>Add column</source>
        <translation>Spalte hinzufügen</translation>
    </message>
    <message>
        <source>/customer/id, $.items[0].sku or header:tenant</source>
        <translation>/customer/id, $.items[0].sku oder header:tenant</translation>
    </message>
    <message>
        <source>Invalid path. Enter a JSON Pointer, a JSONPath or header:NAME.</source>
        <translation>Ungültiger Pfad. Geben Sie einen JSON Pointer, einen JSONPath oder header:NAME ein.</translation>
    </message>
    <message>
        <source>/customer/id or $.items[0].sku</source>
        <translation>/customer/id oder $.items[0].sku</translation>
    </message>
    <message>
        <source>Invalid path. Enter a JSON Pointer or a JSONPath.</source>
        <translation>Ungültiger Pfad. Geben Sie einen JSON Pointer oder einen JSONPath ein.</translation>
    </message>
</context>
<context>
    <name>dlo::PayloadEditor</name>
    <message>
        <source>Payload</source>
        <translation>Payload</translation>
    </message>
</context>
<context>
    <name>dlo::PayloadPanel</name>
    <message>
        <source>The payload is the JSON value null.</source>
        <translation>Die Payload ist der JSON-Wert null.</translation>
    </message>
    <message>
        <source>The payload is the JSON number 0.</source>
        <translation>Die Payload ist die JSON-Zahl 0.</translation>
    </message>
    <message>
        <source>The payload is the JSON value false.</source>
        <translation>Die Payload ist der JSON-Wert false.</translation>
    </message>
    <message>
        <source>This is the envelope of an encrypted payload. It cannot be decrypted here.</source>
        <translation>Dies ist der Umschlag einer verschlüsselten Payload. Sie kann hier nicht entschlüsselt werden.</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>leer</translation>
    </message>
    <message>
        <source>The payload begins with a byte order mark (EF BB BF), which JSON does not allow.</source>
        <translation>Die Payload beginnt mit einer Byte Order Mark (EF BB BF), die in JSON nicht zulässig ist.</translation>
    </message>
    <message>
        <source>encrypted</source>
        <translation>verschlüsselt</translation>
    </message>
    <message>
        <source>encryption unknown</source>
        <translation>Verschlüsselung unbekannt</translation>
    </message>
    <message>
        <source>The queue&apos;s encryption setting could not be read, so the payload is treated as decrypted and is not written to disk.</source>
        <translation>Die Verschlüsselungseinstellung der Queue konnte nicht gelesen werden. Die Payload gilt daher als entschlüsselt und wird nicht auf den Datenträger geschrieben.</translation>
    </message>
    <message>
        <source>The payload is empty (0 bytes).</source>
        <translation>Die Payload ist leer (0 Bytes).</translation>
    </message>
    <message>
        <source>The payload contains only whitespace.</source>
        <translation>Die Payload enthält nur Leerraum.</translation>
    </message>
    <message>
        <source>The payload is the empty JSON string &quot;&quot;.</source>
        <translation>Die Payload ist der leere JSON-String &quot;&quot;.</translation>
    </message>
    <message>
        <source>Go to error</source>
        <translation>Zum Fehler</translation>
    </message>
    <message>
        <source>Move the cursor to the JSON syntax error</source>
        <translation>Cursor auf den JSON-Syntaxfehler setzen</translation>
    </message>
    <message>
        <source>The broker did not keep this dead letter&apos;s payload. It can be republished only while the original message still exists.</source>
        <translation>Der Broker hat die Payload dieses Dead Letters nicht gespeichert. Neu veröffentlichen ist nur möglich, solange die ursprüngliche Nachricht existiert.</translation>
    </message>
    <message>
        <source>The broker returned no payload for this message. This is not the same as an empty payload.</source>
        <translation>Der Broker hat für diese Nachricht keine Payload geliefert. Das ist nicht dasselbe wie eine leere Payload.</translation>
    </message>
    <message>
        <source>The payload is encrypted. Requesting the plaintext from the broker…</source>
        <translation>Die Payload ist verschlüsselt. Der Klartext wird beim Broker angefordert…</translation>
    </message>
    <message>
        <source>The broker did not keep this dead letter&apos;s payload, so it was recovered from the original message. It can be republished, but not replayed.</source>
        <translation>Der Broker hat die Payload dieses Dead Letters nicht gespeichert; sie stammt aus der ursprünglichen Nachricht. Neu veröffentlichen ist möglich, ein Replay nicht.</translation>
    </message>
    <message>
        <source>Read-only: some bytes are not valid in this character set. The Hex view shows all bytes.</source>
        <translation>Schreibgeschützt: Einige Bytes sind in diesem Zeichensatz ungültig. Die Hex-Ansicht zeigt alle Bytes.</translation>
    </message>
    <message>
        <source>Read-only: the text contains NUL characters, mixed line endings or other characters that a text editor would change. Edit it in the Hex view.</source>
        <translation>Schreibgeschützt: Der Text enthält NUL-Zeichen, gemischte Zeilenenden oder andere Zeichen, die ein Texteditor ändern würde. Bearbeiten Sie ihn in der Hex-Ansicht.</translation>
    </message>
    <message>
        <source>Read-only in this view: the payload is not valid UTF-8.</source>
        <translation>In dieser Ansicht schreibgeschützt: Die Payload ist kein gültiges UTF-8.</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Wird geladen…</translation>
    </message>
    <message>
        <source>Syntax highlighting is off: the text exceeds %1 or a line exceeds %2.</source>
        <translation>Keine Syntaxhervorhebung: Der Text überschreitet %1 oder eine Zeile %2.</translation>
    </message>
    <message>
        <source>cannot be decrypted</source>
        <translation>nicht entschlüsselbar</translation>
    </message>
    <message>
        <source>invalid JSON</source>
        <translation>ungültiges JSON</translation>
    </message>
    <message>
        <source>cannot be encoded</source>
        <translation>nicht kodierbar</translation>
    </message>
    <message numerus="yes">
        <source>%Ln byte(s) changed, %1 identical</source>
        <translation>
            <numerusform>%Ln Byte geändert, %1 identisch</numerusform>
            <numerusform>%Ln Bytes geändert, %1 identisch</numerusform>
        </translation>
    </message>
    <message>
        <source>The value is null (a tombstone). This is not the same as an empty payload.</source>
        <translation>Der Wert ist null (ein Tombstone). Das ist nicht dasselbe wie eine leere Payload.</translation>
    </message>
    <message>
        <source>edited and encrypted again</source>
        <translation>bearbeitet und neu verschlüsselt</translation>
    </message>
    <message>
        <source>at most %1 changed</source>
        <translation>höchstens %1 geändert</translation>
    </message>
    <message>
        <source>The payload is not JSON.</source>
        <translation>Die Payload ist kein JSON.</translation>
    </message>
</context>
<context>
    <name>dlo::PayloadViews</name>
    <message>
        <source>Decode</source>
        <translation>Dekodieren</translation>
    </message>
    <message>
        <source>Decode more</source>
        <translation>Mehr dekodieren</translation>
    </message>
    <message>
        <source>Ln %1, Col %2</source>
        <translation>Z. %1, Sp. %2</translation>
    </message>
    <message>
        <source>Offset %1</source>
        <translation>Offset %1</translation>
    </message>
    <message>
        <source>Show partial result</source>
        <translation>Teilergebnis anzeigen</translation>
    </message>
    <message>
        <source>%1 Correct this first to keep your edits.</source>
        <translation>%1 Korrigieren Sie dies zuerst, damit Ihre Änderungen erhalten bleiben.</translation>
    </message>
    <message>
        <source>Select Avro schema</source>
        <translation>Avro-Schema auswählen</translation>
    </message>
    <message>
        <source>%1, insert mode</source>
        <translation>%1, Einfügemodus</translation>
    </message>
    <message>
        <source>%1, overwrite mode</source>
        <translation>%1, Überschreibmodus</translation>
    </message>
    <message>
        <source>The character at position %1 cannot be encoded in %2.</source>
        <translation>Das Zeichen an Position %1 lässt sich nicht in %2 kodieren.</translation>
    </message>
    <message>
        <source>Read-only: only this part could be decoded.</source>
        <translation>Schreibgeschützt: Nur dieser Teil konnte dekodiert werden.</translation>
    </message>
    <message>
        <source>Formatting and syntax highlighting are off: the payload exceeds %1.</source>
        <translation>Keine Formatierung und Syntaxhervorhebung: Die Payload überschreitet %1.</translation>
    </message>
    <message>
        <source>Formatting and syntax highlighting are off: a line would exceed %1.</source>
        <translation>Keine Formatierung und Syntaxhervorhebung: Eine Zeile würde %1 überschreiten.</translation>
    </message>
    <message>
        <source>Syntax highlighting is off: the payload exceeds %1.</source>
        <translation>Keine Syntaxhervorhebung: Die Payload überschreitet %1.</translation>
    </message>
    <message>
        <source>Syntax highlighting is off: a line exceeds %1.</source>
        <translation>Keine Syntaxhervorhebung: Eine Zeile überschreitet %1.</translation>
    </message>
    <message>
        <source>Text of this size is always shown as UTF-8, regardless of its character set.</source>
        <translation>Text dieser Größe wird unabhängig vom Zeichensatz als UTF-8 angezeigt.</translation>
    </message>
    <message>
        <source>Validating JSON…</source>
        <translation>JSON wird geprüft…</translation>
    </message>
    <message>
        <source>Show undecoded bytes</source>
        <translation>Undekodierte Bytes anzeigen</translation>
    </message>
    <message>
        <source>The decoder and your edits are kept. Correct the error or revert.</source>
        <translation>Der Decoder und Ihre Änderungen bleiben erhalten. Korrigieren Sie den Fehler oder setzen Sie die Änderungen zurück.</translation>
    </message>
    <message>
        <source>The payload is unchanged.</source>
        <translation>Die Payload ist unverändert.</translation>
    </message>
    <message>
        <source>Decoded output is truncated at %1.</source>
        <translation>Die dekodierte Ausgabe ist nach %1 abgeschnitten.</translation>
    </message>
    <message>
        <source>This is the maximum decoded size.</source>
        <translation>Mehr kann nicht dekodiert werden.</translation>
    </message>
    <message>
        <source>Possible encoding: %1.</source>
        <translation>Mögliche Kodierung: %1.</translation>
    </message>
    <message>
        <source>The raw payload is shown and can be sent unchanged.</source>
        <translation>Die Payload wird undekodiert angezeigt und kann unverändert gesendet werden.</translation>
    </message>
    <message>
        <source>Avro schemas (*.avsc *.avro *.json);;All files (*)</source>
        <translation>Avro-Schemas (*.avsc *.avro *.json);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Could not load the schema. %1</source>
        <translation>Das Schema konnte nicht geladen werden. %1</translation>
    </message>
    <message>
        <source>The payload is not JSON.</source>
        <translation>Die Payload ist kein JSON.</translation>
    </message>
</context>
<context>
    <name>dlo::PlanController</name>
    <message>
        <source>Open plan</source>
        <translation>Plan öffnen</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>%1 wird gelesen…</translation>
    </message>
    <message>
        <source>Import messages</source>
        <translation>Nachrichten importieren</translation>
    </message>
    <message>
        <source>Plans and messages (*.jsonl *.json *.ndjson);;All files (*)</source>
        <translation>Pläne und Nachrichten (*.jsonl *.json *.ndjson);;Alle Dateien (*)</translation>
    </message>
</context>
<context>
    <name>dlo::PlanReview</name>
    <message>
        <source>Send one cop&amp;y per message and skip the other dead letters</source>
        <translation>&amp;Je Nachricht eine Kopie senden und die übrigen Dead Letters überspringen</translation>
    </message>
    <message>
        <source>Leave &amp;originals open</source>
        <translation>&amp;Originale offen lassen</translation>
    </message>
    <message>
        <source>Keep &amp;originals</source>
        <translation>&amp;Originale behalten</translation>
    </message>
    <message>
        <source>&amp;Save plan…</source>
        <translation>Plan &amp;speichern…</translation>
    </message>
    <message>
        <source>Save the messages and the action to a file</source>
        <translation>Nachrichten und Aktion in einer Datei speichern</translation>
    </message>
    <message>
        <source>Discard records that a group has processed</source>
        <translation>Von einer Gruppe verarbeitete Records verwerfen</translation>
    </message>
    <message>
        <source>Use server-side redrive instead…</source>
        <translation>Stattdessen serverseitigen Redrive verwenden…</translation>
    </message>
    <message>
        <source>The broker redrives the whole DLQ unchanged. No message passes through this computer.</source>
        <translation>Der Broker sendet die gesamte DLQ unverändert zurück. Keine Nachricht läuft über diesen Computer.</translation>
    </message>
    <message>
        <source>The fix may contain decrypted values and is not written to disk, so this run cannot be resumed after a crash.</source>
        <translation>Die Korrektur kann entschlüsselte Werte enthalten und wird nicht gespeichert. Dieser Lauf lässt sich daher nach einem Absturz nicht fortsetzen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln passed by “%1”…</source>
        <translation>
            <numerusform>%Ln von „%1“ gelesen…</numerusform>
            <numerusform>%Ln von „%1“ gelesen…</numerusform>
        </translation>
    </message>
    <message>
        <source>Consumed by %1</source>
        <translation>Gelesen von %1</translation>
    </message>
    <message>
        <source>A run is limited to %1 messages. Select fewer and process the rest afterwards.</source>
        <translation>Ein Lauf ist auf %1 Nachrichten begrenzt. Wählen Sie weniger aus und verarbeiten Sie den Rest danach.</translation>
    </message>
    <message>
        <source>None of the messages can be processed.</source>
        <translation>Keine der Nachrichten kann verarbeitet werden.</translation>
    </message>
</context>
<context>
    <name>dlo::PointerLine</name>
    <message>
        <source>Copy pointer</source>
        <translation>Pointer kopieren</translation>
    </message>
    <message>
        <source>Copy the JSON Pointer at the cursor</source>
        <translation>JSON Pointer an der Cursorposition kopieren</translation>
    </message>
    <message>
        <source>(root)</source>
        <comment>where the JSON Pointer is empty</comment>
        <translation>(Wurzel)</translation>
    </message>
    <message>
        <source>%1 (%2 values share this pointer)</source>
        <comment>a JSON Pointer; a name is given twice</comment>
        <translation>%1 (%2 Werte haben diesen Pointer)</translation>
    </message>
</context>
<context>
    <name>dlo::PolicyDialog</name>
    <message>
        <source>Redrive policy</source>
        <translation>Redrive-Richtlinie</translation>
    </message>
    <message>
        <source>Nothing was changed. %1</source>
        <translation>Es wurde nichts geändert. %1</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>&amp;Remove policy…</source>
        <translation>Richtlinie &amp;entfernen…</translation>
    </message>
    <message>
        <source>Maximum receives before a message goes to the DLQ</source>
        <translation>Maximale Empfangsanzahl, bevor eine Nachricht in die DLQ kommt</translation>
    </message>
    <message>
        <source>Source &amp;queue:</source>
        <translation>&amp;Quell-Queue:</translation>
    </message>
    <message>
        <source>&amp;DLQ:</source>
        <translation>&amp;DLQ:</translation>
    </message>
    <message>
        <source>&amp;Maximum receives:</source>
        <translation>&amp;Maximale Empfangsanzahl:</translation>
    </message>
    <message>
        <source>Select a source queue and a DLQ.</source>
        <translation>Wählen Sie eine Quell-Queue und eine DLQ aus.</translation>
    </message>
    <message>
        <source>A queue cannot be its own DLQ.</source>
        <translation>Eine Queue kann nicht ihre eigene DLQ sein.</translation>
    </message>
    <message>
        <source>The DLQ of a FIFO queue must also be a FIFO queue.</source>
        <translation>Die DLQ einer FIFO-Queue muss ebenfalls eine FIFO-Queue sein.</translation>
    </message>
    <message>
        <source>The DLQ of a standard queue must also be a standard queue.</source>
        <translation>Die DLQ einer Standard-Queue muss ebenfalls eine Standard-Queue sein.</translation>
    </message>
    <message numerus="yes">
        <source>Current policy: %1 after %Ln receive(s)</source>
        <translation>
            <numerusform>Aktuelle Richtlinie: %1 nach %Ln Empfang</numerusform>
            <numerusform>Aktuelle Richtlinie: %1 nach %Ln Empfängen</numerusform>
        </translation>
    </message>
    <message>
        <source>Current policy: none. Failing messages are redelivered until they expire.</source>
        <translation>Aktuelle Richtlinie: keine. Fehlschlagende Nachrichten werden bis zu ihrem Ablauf erneut zugestellt.</translation>
    </message>
    <message>
        <source>Current policy: unknown. Saving replaces any existing policy.</source>
        <translation>Aktuelle Richtlinie: unbekannt. Speichern ersetzt eine vorhandene Richtlinie.</translation>
    </message>
    <message>
        <source>Without a policy, failing messages are redelivered until they expire and are then lost.</source>
        <translation>Ohne Richtlinie werden fehlschlagende Nachrichten bis zu ihrem Ablauf erneut zugestellt und gehen dann verloren.</translation>
    </message>
    <message>
        <source>&amp;Remove policy</source>
        <translation>Richtlinie &amp;entfernen</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>Wird gespeichert…</translation>
    </message>
    <message>
        <source>Saved on the broker.</source>
        <translation>Auf dem Broker gespeichert.</translation>
    </message>
</context>
<context>
    <name>dlo::PreferencesDialog</name>
    <message>
        <source>Start in the system tray at log&amp;in</source>
        <translation>Bei der Anmeldung im &amp;Infobereich starten</translation>
    </message>
    <message>
        <source>Preferences</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>&amp;Theme:</source>
        <translation>&amp;Farbschema:</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message>
        <source>&amp;Language:</source>
        <translation>Spra&amp;che:</translation>
    </message>
    <message>
        <source>A new language takes effect after a restart.</source>
        <translation>Eine neue Sprache gilt nach einem Neustart.</translation>
    </message>
    <message>
        <source>Time &amp;zone:</source>
        <translation>&amp;Zeitzone:</translation>
    </message>
    <message>
        <source>Local time</source>
        <translation>Ortszeit</translation>
    </message>
    <message>
        <source>&amp;Payload cache:</source>
        <translation>&amp;Payload-Cache:</translation>
    </message>
    <message>
        <source>Per connection, from the next refresh. Further payloads go to a temporary file, except decrypted ones.</source>
        <translation>Pro Verbindung, ab der nächsten Aktualisierung. Weitere Payloads werden in eine temporäre Datei ausgelagert, entschlüsselte nie.</translation>
    </message>
    <message>
        <source>Trash retention:</source>
        <translation>Papierkorb:</translation>
    </message>
    <message>
        <source>Monitor the connections named in rules without opening a window</source>
        <translation>In Regeln genannte Verbindungen ohne Fenster überwachen</translation>
    </message>
    <message>
        <source>Autostart:</source>
        <translation>Autostart:</translation>
    </message>
    <message>
        <source>Could not change the autostart setting: %1</source>
        <translation>Der Autostart konnte nicht geändert werden: %1</translation>
    </message>
    <message>
        <source>Check the permissions of %1.</source>
        <translation>Prüfen Sie die Berechtigungen von %1.</translation>
    </message>
    <message>
        <source>Not available for this build. Install a package to use autostart.</source>
        <translation>Für diesen Build nicht verfügbar. Installieren Sie ein Paket, um den Autostart zu nutzen.</translation>
    </message>
</context>
<context>
    <name>dlo::PreflightPanel</name>
    <message>
        <source>Delete payloads that cannot be restored</source>
        <translation>Nicht wiederherstellbare Payloads löschen</translation>
    </message>
    <message>
        <source>Checking the effects of this action…</source>
        <translation>Auswirkungen dieser Aktion werden geprüft…</translation>
    </message>
    <message>
        <source>Export the payloads first, or confirm that they cannot be restored.</source>
        <translation>Exportieren Sie die Payloads zuerst oder bestätigen Sie, dass sie nicht wiederherstellbar sind.</translation>
    </message>
    <message>
        <source>S&amp;kip messages with side effects</source>
        <translation>Nachrichten mit Nebeneffe&amp;kten überspringen</translation>
    </message>
    <message>
        <source>Force: also delete messages with the same transaction ID</source>
        <translation>Erzwingen: auch Nachrichten mit derselben Transaktions-ID löschen</translation>
    </message>
    <message>
        <source>E&amp;xport first…</source>
        <translation>Zuerst e&amp;xportieren…</translation>
    </message>
    <message>
        <source>Check &amp;again</source>
        <translation>Nochm&amp;als prüfen</translation>
    </message>
    <message>
        <source>On some brokers, reading is audited or counts as receiving.</source>
        <translation>Bei manchen Brokern wird das Lesen protokolliert oder zählt als Empfang.</translation>
    </message>
    <message>
        <source>Read the DLQ again</source>
        <translation>DLQ erneut lesen</translation>
    </message>
    <message>
        <source>Could not check the effects of this action. %1</source>
        <translation>Die Auswirkungen dieser Aktion konnten nicht geprüft werden. %1</translation>
    </message>
    <message>
        <source>No message can be processed.</source>
        <translation>Keine Nachricht kann verarbeitet werden.</translation>
    </message>
    <message>
        <source>Correct the queue name, or confirm that you want to create the queue.</source>
        <translation>Korrigieren Sie den Queue-Namen oder bestätigen Sie das Erstellen der Queue.</translation>
    </message>
    <message numerus="yes">
        <source>Create the new queue(s) “%1”</source>
        <translation>
            <numerusform>Neue Queue „%1“ anlegen</numerusform>
            <numerusform>Neue Queues „%1“ anlegen</numerusform>
        </translation>
    </message>
    <message>
        <source>Masked text cannot be sent.</source>
        <translation>Maskierter Text kann nicht gesendet werden.</translation>
    </message>
    <message>
        <source>Redrive again anyway</source>
        <translation>Trotzdem erneut senden</translation>
    </message>
    <message>
        <source>Fix the cause first, or confirm that you want to redrive again.</source>
        <translation>Beheben Sie zuerst die Ursache, oder bestätigen Sie das erneute Senden.</translation>
    </message>
    <message>
        <source>Reset the retry count in the payload</source>
        <translation>Wiederholungszähler in der Payload zurücksetzen</translation>
    </message>
    <message>
        <source>A server-side redrive of this DLQ is running. Wait for it to end.</source>
        <translation>Ein serverseitiger Redrive dieser DLQ läuft. Warten Sie, bis er beendet ist.</translation>
    </message>
    <message>
        <source>Send as plain text instead of encrypted</source>
        <translation>Im Klartext statt verschlüsselt senden</translation>
    </message>
    <message>
        <source>The plan was created for a different account or cluster.</source>
        <translation>Der Plan wurde für ein anderes Konto oder einen anderen Cluster erstellt.</translation>
    </message>
</context>
<context>
    <name>dlo::ProfileStore</name>
    <message>
        <source>It needs an “id”, which can be any unique string.</source>
        <translation>Sie benötigt eine „id“, also eine beliebige eindeutige Zeichenkette.</translation>
    </message>
    <message>
        <source>An earlier connection has the same “id”.</source>
        <translation>Eine frühere Verbindung hat dieselbe „id“.</translation>
    </message>
    <message>
        <source>Connection “%1” cannot be used. %2</source>
        <translation>Die Verbindung „%1“ ist nicht verwendbar. %2</translation>
    </message>
    <message>
        <source>Connection “%1”: %2</source>
        <translation>Verbindung „%1“: %2</translation>
    </message>
    <message>
        <source>All connections are read-only until the file is corrected.</source>
        <translation>Alle Verbindungen sind schreibgeschützt, bis die Datei korrigiert ist.</translation>
    </message>
</context>
<context>
    <name>dlo::ProgressDialog</name>
    <message>
        <source>Runs and server-side redrives on this connection</source>
        <translation>Läufe und serverseitige Redrives dieser Verbindung</translation>
    </message>
    <message>
        <source>%1 · %2 more in progress</source>
        <comment>how far one redrive is, and how many others go on</comment>
        <translation>%1 · weitere aktiv: %2</translation>
    </message>
</context>
<context>
    <name>dlo::ProxyForm</name>
    <message>
        <source>T&amp;ype:</source>
        <translation>T&amp;yp:</translation>
    </message>
    <message>
        <source>Proxy type</source>
        <translation>Proxy-Typ</translation>
    </message>
    <message>
        <source>&amp;Host:</source>
        <translation>&amp;Host:</translation>
    </message>
    <message>
        <source>Proxy host</source>
        <translation>Proxy-Host</translation>
    </message>
    <message>
        <source>P&amp;ort:</source>
        <translation>P&amp;ort:</translation>
    </message>
    <message>
        <source>Proxy port</source>
        <translation>Proxy-Port</translation>
    </message>
    <message>
        <source>Use&amp;rname:</source>
        <translation>Benut&amp;zername:</translation>
    </message>
    <message>
        <source>Proxy username</source>
        <translation>Proxy-Benutzername</translation>
    </message>
    <message>
        <source>&amp;Password:</source>
        <translation>&amp;Passwort:</translation>
    </message>
    <message>
        <source>Proxy password</source>
        <translation>Proxy-Passwort</translation>
    </message>
    <message>
        <source>System proxy</source>
        <translation>System-Proxy</translation>
    </message>
    <message>
        <source>No proxy</source>
        <translation>Kein Proxy</translation>
    </message>
    <message>
        <source>Optional</source>
        <translation>Optional</translation>
    </message>
    <message>
        <source>Leave empty to keep unchanged</source>
        <translation>Zum Beibehalten leer lassen</translation>
    </message>
    <message>
        <source>The proxy username must not contain a colon.</source>
        <translation>Der Proxy-Benutzername darf keinen Doppelpunkt enthalten.</translation>
    </message>
    <message>
        <source>Enter the proxy&apos;s host name or IP address under “Network”.</source>
        <translation>Geben Sie unter „Netzwerk“ den Hostnamen oder die IP-Adresse des Proxys ein.</translation>
    </message>
    <message>
        <source>Enter the username for the proxy password.</source>
        <translation>Geben Sie den Benutzernamen zum Proxy-Passwort ein.</translation>
    </message>
    <message>
        <source>The password is saved in the system keychain.</source>
        <translation>Das Passwort wird im System-Schlüsselbund gespeichert.</translation>
    </message>
    <message>
        <source>Uses the desktop&apos;s settings or, on Linux, https_proxy, except for local addresses.</source>
        <translation>Verwendet die Desktop-Einstellungen oder unter Linux https_proxy, außer für lokale Adressen.</translation>
    </message>
    <message>
        <source>Proxy and forwarded ports</source>
        <translation>Proxy und weitergeleitete Ports</translation>
    </message>
    <message>
        <source>A&amp;ddress map:</source>
        <translation>A&amp;dresszuordnung:</translation>
    </message>
    <message>
        <source>Address map</source>
        <translation>Adresszuordnung</translation>
    </message>
    <message>
        <source>Where to connect in place of a real address. Certificates are checked against the real name.</source>
        <translation>Wohin anstelle einer echten Adresse verbunden wird. Zertifikate werden gegen den echten Namen geprüft.</translation>
    </message>
</context>
<context>
    <name>dlo::PurgeController</name>
    <message>
        <source>No connection is open.</source>
        <translation>Keine Verbindung geöffnet.</translation>
    </message>
    <message>
        <source>Nothing was purged. %1</source>
        <translation>Es wurde nichts geleert. %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a connection, and what happened</comment>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>dlo::PurgeDialog</name>
    <message>
        <source>All consumer groups</source>
        <translation>Alle Consumer-Gruppen</translation>
    </message>
    <message>
        <source>The list is empty.</source>
        <translation>Die Liste ist leer.</translation>
    </message>
    <message>
        <source>This cannot be undone.</source>
        <translation>Dies kann nicht rückgängig gemacht werden.</translation>
    </message>
    <message>
        <source>E&amp;xport first…</source>
        <translation>Zuerst e&amp;xportieren…</translation>
    </message>
    <message>
        <source>Purge DLQ</source>
        <translation>DLQ leeren</translation>
    </message>
    <message>
        <source>The broker deletes all dead letters of %1 in one step, including any that have just arrived or are not listed. They are not redelivered.</source>
        <translation>Der Broker löscht alle Dead Letters von %1 in einem Schritt, auch gerade eingetroffene und nicht gelistete. Sie werden nicht erneut zugestellt.</translation>
    </message>
    <message numerus="yes">
        <source>The purge takes up to %Ln second(s). During that time, new arrivals may also be deleted and another purge is rejected.</source>
        <translation>
            <numerusform>Das Leeren dauert bis zu %Ln Sekunde. Währenddessen können auch neu eintreffende Nachrichten gelöscht werden, und erneutes Leeren wird zurückgewiesen.</numerusform>
            <numerusform>Das Leeren dauert bis zu %Ln Sekunden. Währenddessen können auch neu eintreffende Nachrichten gelöscht werden, und erneutes Leeren wird zurückgewiesen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is kept in the trash, and the journal records only the purge. To keep copies, export the messages first or delete them from the list instead.</source>
        <translation>Nichts kommt in den Papierkorb, und das Journal erfasst nur das Leeren. Um Kopien zu behalten, exportieren Sie die Nachrichten zuerst oder löschen Sie sie stattdessen in der Liste.</translation>
    </message>
    <message>
        <source>Consumer &amp;group:</source>
        <translation>Consumer-&amp;Gruppe:</translation>
    </message>
    <message>
        <source>Messages:</source>
        <translation>Nachrichten:</translation>
    </message>
    <message>
        <source>&amp;Type the queue name to confirm:</source>
        <translation>Zur Bestätigung den &amp;Queue-Namen eingeben:</translation>
    </message>
    <message>
        <source>%1 (updating…)</source>
        <translation>%1 (wird aktualisiert…)</translation>
    </message>
    <message>
        <source>Counting…</source>
        <translation>Wird gezählt…</translation>
    </message>
    <message>
        <source>Not reported</source>
        <translation>Nicht gemeldet</translation>
    </message>
    <message>
        <source>Not reported per consumer group</source>
        <translation>Nicht je Consumer-Gruppe gemeldet</translation>
    </message>
    <message>
        <source>%1 as of %2</source>
        <translation>%1, Stand %2</translation>
    </message>
    <message>
        <source>%1 (last known count; could not refresh)</source>
        <translation>%1 (letzter bekannter Stand; Aktualisieren nicht möglich)</translation>
    </message>
    <message>
        <source>The list does not show all affected messages. Select the queue in the tree to export them.</source>
        <translation>Die Liste zeigt nicht alle betroffenen Nachrichten. Wählen Sie zum Exportieren die Queue im Baum aus.</translation>
    </message>
    <message>
        <source>The list is still loading.</source>
        <translation>Die Liste wird noch geladen.</translation>
    </message>
    <message>
        <source>The list could not be fully loaded.</source>
        <translation>Die Liste konnte nicht vollständig geladen werden.</translation>
    </message>
    <message>
        <source>Clear the list filter to export all messages.</source>
        <translation>Setzen Sie den Listenfilter zurück, um alle Nachrichten zu exportieren.</translation>
    </message>
    <message>
        <source>An action or run on this connection has not finished. Wait for it or stop it.</source>
        <translation>Eine Aktion oder ein Lauf auf dieser Verbindung ist nicht beendet. Warten Sie das Ende ab oder stoppen Sie den Vorgang.</translation>
    </message>
    <message>
        <source>An earlier action on this queue has an unknown outcome. Resolve it first.</source>
        <translation>Das Ergebnis einer früheren Aktion für diese Queue ist unbekannt. Klären Sie es zuerst.</translation>
    </message>
    <message>
        <source>Select a queue in the tree.</source>
        <translation>Wählen Sie im Baum eine Queue aus.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Purge %Ln message(s)</source>
        <translation>
            <numerusform>DLQ &amp;leeren (%Ln Nachricht)</numerusform>
            <numerusform>DLQ &amp;leeren (%Ln Nachrichten)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Purge all messages</source>
        <translation>DLQ &amp;leeren (alle Nachrichten)</translation>
    </message>
    <message>
        <source>There are no messages to purge.</source>
        <translation>Es sind keine Nachrichten vorhanden.</translation>
    </message>
    <message>
        <source>Enter the queue name to confirm.</source>
        <translation>Geben Sie zur Bestätigung den Queue-Namen ein.</translation>
    </message>
    <message>
        <source>The queue name does not match.</source>
        <translation>Der Queue-Name stimmt nicht überein.</translation>
    </message>
    <message>
        <source>Messages that a consumer holds unacknowledged stay in the queue.</source>
        <translation>Nachrichten, die ein Consumer unbestätigt hält, bleiben in der Queue.</translation>
    </message>
</context>
<context>
    <name>dlo::QueueDialog</name>
    <message>
        <source>No connection is open.</source>
        <translation>Keine Verbindung geöffnet.</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Wird geprüft…</translation>
    </message>
    <message>
        <source>A DLQ cannot be its own default destination.</source>
        <translation>Eine DLQ kann nicht ihr eigenes Standardziel sein.</translation>
    </message>
    <message>
        <source>The broker has no queue named %1.</source>
        <translation>Der Broker hat keine Queue namens %1.</translation>
    </message>
    <message>
        <source>This connection cannot check that %1 exists. Check the spelling, then confirm again to save.</source>
        <translation>Diese Verbindung kann nicht prüfen, ob %1 existiert. Prüfen Sie die Schreibweise und bestätigen Sie erneut, um zu speichern.</translation>
    </message>
</context>
<context>
    <name>dlo::QueueHeading</name>
    <message>
        <source>All queues</source>
        <translation>Alle Queues</translation>
    </message>
    <message>
        <source>depth unknown</source>
        <translation>Tiefe unbekannt</translation>
    </message>
    <message numerus="yes">
        <source>%Ln dead letter(s)</source>
        <translation>
            <numerusform>%Ln Dead Letter</numerusform>
            <numerusform>%Ln Dead Letters</numerusform>
        </translation>
    </message>
    <message>
        <source>arrived %1</source>
        <comment>+120 arrived since Friday</comment>
        <translation>eingegangen %1</translation>
    </message>
</context>
<context>
    <name>dlo::QueueMarkController</name>
    <message>
        <source>Mark as DLQ…</source>
        <translation>Als DLQ markieren…</translation>
    </message>
    <message>
        <source>&amp;Set default destination…</source>
        <translation>Stan&amp;dardziel festlegen…</translation>
    </message>
    <message>
        <source>Mark a&amp;s DLQ…</source>
        <translation>Als DLQ &amp;markieren…</translation>
    </message>
    <message>
        <source>Select a queue.</source>
        <translation>Wählen Sie eine Queue aus.</translation>
    </message>
    <message>
        <source>Select a queue that you marked.</source>
        <translation>Wählen Sie eine markierte Queue aus.</translation>
    </message>
    <message>
        <source>This connection lists all its queues.</source>
        <translation>Diese Verbindung listet alle ihre Queues auf.</translation>
    </message>
    <message>
        <source>Select a queue that you added.</source>
        <translation>Wählen Sie eine hinzugefügte Queue aus.</translation>
    </message>
</context>
<context>
    <name>dlo::QueuePage</name>
    <message>
        <source>Views of the queue</source>
        <translation>Ansichten der Queue</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Zusammenfassung</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Consumer groups</source>
        <translation>Consumer-Gruppen</translation>
    </message>
</context>
<context>
    <name>dlo::QueuePanes</name>
    <message>
        <source>Selection cleared: it would be split into thousands of ranges.</source>
        <translation>Auswahl aufgehoben: Sie würde in Tausende Bereiche zerfallen.</translation>
    </message>
</context>
<context>
    <name>dlo::QueueTreeModel</name>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>DLQ</source>
        <translation>DLQ</translation>
    </message>
    <message>
        <source>Marked as DLQ</source>
        <translation>Als DLQ markiert</translation>
    </message>
    <message>
        <source>Marked as DLQ, default destination: %1</source>
        <translation>Als DLQ markiert, Standardziel: %1</translation>
    </message>
    <message>
        <source>Other queues</source>
        <translation>Andere Queues</translation>
    </message>
    <message numerus="yes">
        <source>queue(s)</source>
        <comment>follows a number</comment>
        <translation>
            <numerusform>Queue</numerusform>
            <numerusform>Queues</numerusform>
        </translation>
    </message>
    <message>
        <source>waiting</source>
        <comment>follows a number</comment>
        <translation>wartend</translation>
    </message>
</context>
<context>
    <name>dlo::RangeButton</name>
    <message>
        <source>Choose the states and the time range to read from the broker</source>
        <translation>Status und Zeitraum wählen, die vom Broker gelesen werden</translation>
    </message>
    <message>
        <source>O&amp;pen</source>
        <comment>messages that are not handled yet</comment>
        <translation>&amp;Offen</translation>
    </message>
    <message>
        <source>&amp;Handled</source>
        <translation>&amp;Bearbeitet</translation>
    </message>
    <message>
        <source>&amp;All</source>
        <comment>messages in any state</comment>
        <translation>&amp;Alle</translation>
    </message>
    <message>
        <source>Any &amp;time</source>
        <translation>&amp;Jederzeit</translation>
    </message>
    <message>
        <source>&amp;Last hour</source>
        <translation>&amp;Letzte Stunde</translation>
    </message>
    <message>
        <source>Last &amp;24 hours</source>
        <translation>Letzte &amp;24 Stunden</translation>
    </message>
    <message>
        <source>Last &amp;7 days</source>
        <translation>Letzte &amp;7 Tage</translation>
    </message>
    <message>
        <source>&amp;Custom time range…</source>
        <translation>&amp;Eigener Zeitraum…</translation>
    </message>
    <message>
        <source>since %1</source>
        <comment>a time</comment>
        <translation>seit %1</translation>
    </message>
    <message>
        <source>before %1</source>
        <comment>a time</comment>
        <translation>vor %1</translation>
    </message>
    <message>
        <source>Messages to read: %1</source>
        <translation>Zu lesende Nachrichten: %1</translation>
    </message>
</context>
<context>
    <name>dlo::RangeDialog</name>
    <message>
        <source>Time range (%1)</source>
        <comment>a time zone</comment>
        <translation>Zeitraum (%1)</translation>
    </message>
    <message>
        <source>Failed &amp;since</source>
        <translation>Fehlgeschlagen &amp;seit</translation>
    </message>
    <message>
        <source>Failed &amp;before</source>
        <translation>Fehlgeschlagen &amp;vor</translation>
    </message>
    <message>
        <source>The end must be after the start.</source>
        <translation>Das Ende muss nach dem Beginn liegen.</translation>
    </message>
</context>
<context>
    <name>dlo::ReadNotice</name>
    <message>
        <source>This broker logs who reads messages and when. Reading has no other effect.</source>
        <translation>Dieser Broker protokolliert, wer wann Nachrichten liest. Sonst hat das Lesen keine Auswirkungen.</translation>
    </message>
    <message>
        <source>Once you confirm, a list is read whenever you select it, refresh it or act on its messages.</source>
        <translation>Nach Ihrer Bestätigung wird eine Liste gelesen, wenn Sie sie auswählen, aktualisieren oder Aktionen auf ihre Nachrichten anwenden.</translation>
    </message>
    <message>
        <source>This broker cannot peek at messages. Reading receives them, which briefly hides them from other consumers and counts as a delivery of each.</source>
        <translation>Dieser Broker kann Nachrichten nur durch Empfangen lesen. Sie sind dabei kurz für andere Consumer unsichtbar, und jede zählt als zugestellt.</translation>
    </message>
    <message>
        <source>They are released immediately. Once you confirm, a list is read whenever you select it, refresh it or act on its messages.</source>
        <translation>Sie werden sofort wieder freigegeben. Nach Ihrer Bestätigung wird eine Liste gelesen, wenn Sie sie auswählen, aktualisieren oder Aktionen auf ihre Nachrichten anwenden.</translation>
    </message>
    <message>
        <source>Read these messages only if you know that they are dead letters.</source>
        <translation>Lesen Sie diese Nachrichten nur, wenn es sicher Dead Letters sind.</translation>
    </message>
    <message>
        <source>Could not determine whether this queue is a DLQ. Its messages may be waiting for a consumer.</source>
        <translation>Ob diese Queue eine DLQ ist, ließ sich nicht feststellen. Ihre Nachrichten warten möglicherweise auf einen Consumer.</translation>
    </message>
    <message>
        <source>This queue has its own redrive policy: a message that exceeds the maximum receive count goes to another queue. Reading here counts as a receive.</source>
        <translation>Diese Queue hat eine eigene Redrive-Richtlinie: Überschreitet eine Nachricht die maximale Empfangsanzahl, wird sie in eine andere Queue verschoben. Auch das Lesen hier zählt als Empfang.</translation>
    </message>
    <message>
        <source>Read these messages only if that is acceptable.</source>
        <translation>Lesen Sie diese Nachrichten nur, wenn das vertretbar ist.</translation>
    </message>
    <message numerus="yes">
        <source>About %Ln more message(s) in this queue could not be retrieved.</source>
        <translation>
            <numerusform>Etwa %Ln weitere Nachricht dieser Queue konnte nicht abgerufen werden.</numerusform>
            <numerusform>Etwa %Ln weitere Nachrichten dieser Queue konnten nicht abgerufen werden.</numerusform>
        </translation>
    </message>
    <message>
        <source>Read messa&amp;ges</source>
        <translation>Nachrichten &amp;lesen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) could not be released. Other consumers have to wait up to %L1 s.</source>
        <translation>
            <numerusform>%Ln Nachricht konnte nicht freigegeben werden. Andere Consumer müssen bis zu %L1 s warten.</numerusform>
            <numerusform>%Ln Nachrichten konnten nicht freigegeben werden. Andere Consumer müssen bis zu %L1 s warten.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) near the delivery limit were replaced with a fresh copy at the end of the queue.</source>
        <translation>
            <numerusform>%Ln Nachricht nahe dem Zustelllimit wurde durch eine neue Kopie am Ende der Queue ersetzt.</numerusform>
            <numerusform>%Ln Nachrichten nahe dem Zustelllimit wurden durch neue Kopien am Ende der Queue ersetzt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) reached the delivery limit and may have been dropped by the broker.</source>
        <translation>
            <numerusform>%Ln Nachricht hat das Zustelllimit erreicht und wurde vom Broker möglicherweise verworfen.</numerusform>
            <numerusform>%Ln Nachrichten haben das Zustelllimit erreicht und wurden vom Broker möglicherweise verworfen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) were saved locally and can be restored from the trash.</source>
        <translation>
            <numerusform>%Ln Nachricht wurde lokal gesichert und lässt sich aus dem Papierkorb wiederherstellen.</numerusform>
            <numerusform>%Ln Nachrichten wurden lokal gesichert und lassen sich aus dem Papierkorb wiederherstellen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Export this list now: it may hold the only copy.</source>
        <translation>Exportieren Sie diese Liste jetzt: Sie enthält möglicherweise die einzige Kopie.</translation>
    </message>
    <message numerus="yes">
        <source>Retention removed up to %Ln message(s) during the read.</source>
        <translation>
            <numerusform>Während des Lesens ist die Aufbewahrungsfrist von bis zu %Ln Nachricht abgelaufen.</numerusform>
            <numerusform>Während des Lesens ist die Aufbewahrungsfrist von bis zu %Ln Nachrichten abgelaufen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a DLQ to read its messages.</source>
        <translation>Wählen Sie eine DLQ, um ihre Nachrichten zu lesen.</translation>
    </message>
</context>
<context>
    <name>dlo::RedriveController</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Resolve unknown outcome</source>
        <translation>Unbekanntes Ergebnis klären</translation>
    </message>
    <message>
        <source>&amp;Resolve</source>
        <translation>&amp;Klären</translation>
    </message>
    <message>
        <source>Mark as &amp;sent</source>
        <translation>Als &amp;gesendet markieren</translation>
    </message>
    <message>
        <source>Mark as &amp;not sent</source>
        <translation>Als &amp;nicht gesendet markieren</translation>
    </message>
    <message>
        <source>Mark as &amp;purged</source>
        <translation>Als &amp;geleert markieren</translation>
    </message>
    <message>
        <source>Mark as &amp;not purged</source>
        <translation>Als &amp;nicht geleert markieren</translation>
    </message>
    <message>
        <source>Mark as &amp;started</source>
        <translation>Als &amp;gestartet markieren</translation>
    </message>
    <message>
        <source>Mark as &amp;not started</source>
        <translation>Als &amp;nicht gestartet markieren</translation>
    </message>
    <message>
        <source>Mark as &amp;deleted</source>
        <translation>Als &amp;gelöscht markieren</translation>
    </message>
    <message>
        <source>Mark as &amp;not deleted</source>
        <translation>Als &amp;nicht gelöscht markieren</translation>
    </message>
    <message>
        <source>Mark as &amp;handled</source>
        <translation>Als &amp;erledigt markieren</translation>
    </message>
    <message>
        <source>Set outcome manually</source>
        <translation>Ergebnis manuell festlegen</translation>
    </message>
    <message>
        <source>Send again?</source>
        <translation>Erneut senden?</translation>
    </message>
    <message>
        <source>&amp;Send again</source>
        <translation>Erneut &amp;senden</translation>
    </message>
    <message>
        <source>Sending it again delivers a duplicate, unless the broker still recognises its ID.</source>
        <translation>Erneutes Senden stellt ein Duplikat zu, sofern der Broker die ID nicht mehr kennt.</translation>
    </message>
    <message>
        <source>This message, or one with the same origin, was already sent.</source>
        <translation>Diese Nachricht oder eine mit demselben Ursprung wurde bereits gesendet.</translation>
    </message>
</context>
<context>
    <name>dlo::ReopenController</name>
    <message numerus="yes">
        <source>%Ln message(s) reopened</source>
        <translation>
            <numerusform>%Ln Nachricht wieder geöffnet</numerusform>
            <numerusform>%Ln Nachrichten wieder geöffnet</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 already open</source>
        <translation>%1 bereits offen</translation>
    </message>
    <message>
        <source>%1 no longer in DLQ</source>
        <translation>%1 nicht mehr in der DLQ</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>%1 unknown</source>
        <translation>%1 unbekannt</translation>
    </message>
    <message>
        <source>%1 not started</source>
        <translation>%1 nicht gestartet</translation>
    </message>
    <message>
        <source>Select handled messages. The list shows them under “Handled” and “All”.</source>
        <translation>Wählen Sie bearbeitete Nachrichten aus. Die Liste zeigt sie unter „Bearbeitet“ und „Alle“.</translation>
    </message>
    <message numerus="yes">
        <source>Reopen %Ln message(s)</source>
        <translation>
            <numerusform>%Ln Nachricht wieder öffnen</numerusform>
            <numerusform>%Ln Nachrichten wieder öffnen</numerusform>
        </translation>
    </message>
    <message>
        <source>Reopened messages count towards the DLQ depth again and can be redriven or discarded.</source>
        <translation>Wieder geöffnete Nachrichten zählen erneut zur DLQ-Tiefe und können gesendet oder verworfen werden.</translation>
    </message>
    <message>
        <source>Copies that were already sent stay where they are, so another redrive creates duplicates.</source>
        <translation>Bereits gesendete Kopien bleiben bestehen. Ein weiterer Redrive erzeugt daher Duplikate.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Reopen %Ln message(s)</source>
        <translation>
            <numerusform>%Ln Nachricht &amp;wieder öffnen</numerusform>
            <numerusform>%Ln Nachrichten &amp;wieder öffnen</numerusform>
        </translation>
    </message>
    <message>
        <source>Reopening messages…</source>
        <translation>Nachrichten werden wieder geöffnet…</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stoppen</translation>
    </message>
</context>
<context>
    <name>dlo::RetentionForm</name>
    <message>
        <source>Delete messages &amp;older than</source>
        <translation>Nachrichten &amp;löschen nach</translation>
    </message>
    <message>
        <source>Delete the oldest when the trash &amp;exceeds</source>
        <translation>Älteste löschen bei &amp;mehr als</translation>
    </message>
    <message>
        <source>Days</source>
        <translation>Tage</translation>
    </message>
    <message>
        <source> days</source>
        <translation> Tagen</translation>
    </message>
    <message>
        <source>Size in mebibytes</source>
        <translation>Größe in Mebibyte</translation>
    </message>
    <message>
        <source> MiB</source>
        <translation> MiB</translation>
    </message>
    <message>
        <source>Payloads, headers and errors beyond these limits are permanently deleted when you save, at startup and every hour. The journal still records who sent each message and when, to prevent duplicates. Messages with unfinished actions are kept.</source>
        <translation>Payloads, Header und Fehlertexte jenseits dieser Grenzen werden beim Speichern, beim Start und stündlich endgültig gelöscht. Um Duplikate zu verhindern, bleibt im Journal erfasst, wer eine Nachricht wann gesendet hat. Nachrichten mit offenen Aktionen bleiben erhalten.</translation>
    </message>
</context>
<context>
    <name>dlo::RetryTimeDialog</name>
    <message>
        <source>Retry time</source>
        <translation>Wiederholungszeit</translation>
    </message>
    <message>
        <source>Such as 90s or 10m; empty for the default</source>
        <translation>Etwa 90s oder 10m; leer für den Standard</translation>
    </message>
    <message>
        <source>Consumers &amp;of:</source>
        <translation>Consumer &amp;von:</translation>
    </message>
    <message>
        <source>&amp;Retry time:</source>
        <translation>&amp;Wiederholungszeit:</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>How long can a consumer take to give up on a message, with all its retries? Where the broker does not show this, verification uses your time. If it is too short, a redrive can be reported as held and still fail.</source>
        <translation>Wie lange kann ein Consumer mit allen Wiederholungen brauchen, bis er eine Nachricht aufgibt? Wo der Broker das nicht zeigt, verwendet die Prüfung Ihre Zeit. Ist sie zu kurz, kann ein Redrive als erfolgreich gelten und dennoch fehlschlagen.</translation>
    </message>
    <message>
        <source>All queues without a time of their own</source>
        <translation>Alle Queues ohne eigene Zeit</translation>
    </message>
    <message>
        <source>Choose the queue that the messages are redriven to.</source>
        <translation>Wählen Sie die Queue, an die die Nachrichten erneut gesendet werden.</translation>
    </message>
    <message>
        <source>Enter a duration from 0 to 14 days, such as 90s or 10m.</source>
        <translation>Geben Sie eine Dauer von 0 bis 14 Tagen ein, etwa 90s oder 10m.</translation>
    </message>
</context>
<context>
    <name>dlo::ReviewDialog</name>
    <message>
        <source>Advanced settings</source>
        <translation>Erweiterte Einstellungen</translation>
    </message>
    <message>
        <source>Republish instead</source>
        <translation>Stattdessen neu veröffentlichen</translation>
    </message>
    <message>
        <source>Replay instead</source>
        <translation>Stattdessen Replay</translation>
    </message>
    <message>
        <source>For example: test data, handled manually, ticket 4711</source>
        <translation>Zum Beispiel: Testdaten, manuell bearbeitet, Ticket 4711</translation>
    </message>
    <message>
        <source>Saved in the journal</source>
        <translation>Wird im Journal gespeichert</translation>
    </message>
    <message>
        <source>R&amp;eason (required):</source>
        <translation>&amp;Grund (erforderlich):</translation>
    </message>
    <message>
        <source>Replay: the broker moves the original.</source>
        <translation>Replay: Der Broker verschiebt das Original.</translation>
    </message>
    <message>
        <source>Republish: replay is unavailable here.</source>
        <translation>Neu veröffentlichen: Replay ist hier nicht verfügbar.</translation>
    </message>
    <message>
        <source>Republish: a replay cannot carry edits.</source>
        <translation>Neu veröffentlichen: Ein Replay überträgt keine Änderungen.</translation>
    </message>
    <message>
        <source>Republish: sends a new copy.</source>
        <translation>Neu veröffentlichen: Sendet eine neue Kopie.</translation>
    </message>
    <message>
        <source>Switching would drop your settings. Undo them first.</source>
        <translation>Ein Wechsel würde Ihre Einstellungen verwerfen. Setzen Sie sie zuerst zurück.</translation>
    </message>
    <message>
        <source>Ad&amp;vanced</source>
        <translation>&amp;Erweitert</translation>
    </message>
    <message>
        <source>Enter a reason.</source>
        <translation>Geben Sie einen Grund ein.</translation>
    </message>
</context>
<context>
    <name>dlo::RouteForm</name>
    <message>
        <source>Exchange:</source>
        <translation>Exchange:</translation>
    </message>
    <message>
        <source>With amq.default, the destination gets the copy whatever its routing key</source>
        <translation>Mit amq.default erhält das Ziel die Kopie unabhängig vom Routing-Key</translation>
    </message>
    <message>
        <source>Routing key:</source>
        <translation>Routing-Key:</translation>
    </message>
    <message>
        <source>Automatic</source>
        <translation>Automatisch</translation>
    </message>
    <message>
        <source>Same as the original</source>
        <translation>Wie das Original</translation>
    </message>
    <message>
        <source>exchange %1</source>
        <translation>Exchange %1</translation>
    </message>
    <message>
        <source>routing key %1</source>
        <translation>Routing-Key %1</translation>
    </message>
</context>
<context>
    <name>dlo::RuleText</name>
    <message>
        <source>null</source>
        <translation>null</translation>
    </message>
    <message>
        <source>boolean</source>
        <translation>Wahrheitswert</translation>
    </message>
    <message>
        <source>integer</source>
        <translation>Ganzzahl</translation>
    </message>
    <message>
        <source>number</source>
        <translation>Zahl</translation>
    </message>
    <message>
        <source>string</source>
        <translation>Zeichenkette</translation>
    </message>
    <message>
        <source>array</source>
        <translation>Array</translation>
    </message>
    <message>
        <source>object</source>
        <translation>Objekt</translation>
    </message>
    <message>
        <source>another type</source>
        <translation>anderer Typ</translation>
    </message>
    <message>
        <source>not an ISO 8601 time</source>
        <translation>keine Zeitangabe nach ISO 8601</translation>
    </message>
    <message>
        <source>not an ISO 8601 local time</source>
        <translation>keine Ortszeit nach ISO 8601</translation>
    </message>
    <message>
        <source>not an ISO 8601 date</source>
        <translation>kein Datum nach ISO 8601</translation>
    </message>
    <message>
        <source>not a time of day</source>
        <translation>keine Uhrzeit</translation>
    </message>
    <message>
        <source>not a Unix time in seconds</source>
        <translation>keine Unix-Zeit in Sekunden</translation>
    </message>
    <message>
        <source>not a Unix time in milliseconds</source>
        <translation>keine Unix-Zeit in Millisekunden</translation>
    </message>
    <message>
        <source>not a UUID</source>
        <translation>keine UUID</translation>
    </message>
    <message>
        <source>not an e-mail address</source>
        <translation>keine E-Mail-Adresse</translation>
    </message>
    <message>
        <source>not a URI</source>
        <translation>kein URI</translation>
    </message>
    <message>
        <source>wrong format</source>
        <translation>falsches Format</translation>
    </message>
    <message>
        <source>expected %1</source>
        <translation>%1 erwartet</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>fehlt</translation>
    </message>
    <message>
        <source>unknown field</source>
        <translation>unbekanntes Feld</translation>
    </message>
    <message>
        <source>not an allowed value</source>
        <translation>kein erlaubter Wert</translation>
    </message>
    <message>
        <source>does not match the pattern</source>
        <translation>passt nicht zum Muster</translation>
    </message>
    <message>
        <source>too long</source>
        <translation>zu lang</translation>
    </message>
    <message>
        <source>too short</source>
        <translation>zu kurz</translation>
    </message>
    <message>
        <source>too large</source>
        <translation>zu groß</translation>
    </message>
    <message>
        <source>too small</source>
        <translation>zu klein</translation>
    </message>
    <message>
        <source>must not be empty</source>
        <translation>darf nicht leer sein</translation>
    </message>
    <message>
        <source>contains a NUL character</source>
        <translation>enthält ein NUL-Zeichen</translation>
    </message>
    <message>
        <source>leading or trailing white space</source>
        <translation>Leerraum am Anfang oder Ende</translation>
    </message>
    <message>
        <source>not valid</source>
        <translation>ungültig</translation>
    </message>
    <message>
        <source>byte order mark</source>
        <translation>Byte Order Mark</translation>
    </message>
    <message>
        <source>NaN, Infinity or undefined</source>
        <translation>NaN, Infinity oder undefined</translation>
    </message>
    <message>
        <source>single quotes or Python literals</source>
        <translation>einfache Anführungszeichen oder Python-Literale</translation>
    </message>
    <message>
        <source>line break or control character in a string</source>
        <translation>Zeilenumbruch oder Steuerzeichen in einer Zeichenkette</translation>
    </message>
    <message>
        <source>trailing comma</source>
        <translation>Komma am Ende</translation>
    </message>
    <message>
        <source>comment</source>
        <translation>Kommentar</translation>
    </message>
    <message>
        <source>unquoted name</source>
        <translation>Name ohne Anführungszeichen</translation>
    </message>
    <message>
        <source>invalid escape</source>
        <translation>ungültige Escape-Sequenz</translation>
    </message>
    <message>
        <source>trailing NUL bytes</source>
        <translation>NUL-Bytes am Ende</translation>
    </message>
    <message>
        <source>expected %1, got %2</source>
        <translation>%1 erwartet, %2 erhalten</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>Payload</translation>
    </message>
    <message>
        <source>syntax error</source>
        <translation>Syntaxfehler</translation>
    </message>
    <message>
        <source>cut off</source>
        <translation>abgeschnitten</translation>
    </message>
    <message>
        <source>empty or another format</source>
        <translation>leer oder ein anderes Format</translation>
    </message>
    <message>
        <source>Invalid JSON: %1</source>
        <translation>Ungültiges JSON: %1</translation>
    </message>
</context>
<context>
    <name>dlo::RunActions</name>
    <message>
        <source>No connection is open.</source>
        <translation>Keine Verbindung geöffnet.</translation>
    </message>
    <message>
        <source>This connection has no run or server-side redrive.</source>
        <translation>Diese Verbindung hat keinen Lauf und keinen serverseitigen Redrive.</translation>
    </message>
</context>
<context>
    <name>dlo::RunCard</name>
    <message>
        <source>Latest redrive</source>
        <translation>Letzter Redrive</translation>
    </message>
    <message>
        <source>Redrive progress</source>
        <translation>Redrive-Fortschritt</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pausieren</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stoppen</translation>
    </message>
    <message>
        <source>Resolve…</source>
        <translation>Klären…</translation>
    </message>
    <message>
        <source>Check now</source>
        <translation>Jetzt prüfen</translation>
    </message>
    <message>
        <source>Read the DLQ now to see whether any of these messages failed again</source>
        <translation>Die DLQ jetzt lesen und prüfen, ob eine dieser Nachrichten erneut fehlgeschlagen ist</translation>
    </message>
    <message>
        <source>Show in trash</source>
        <translation>Im Papierkorb anzeigen</translation>
    </message>
    <message>
        <source>Details…</source>
        <translation>Details…</translation>
    </message>
    <message>
        <source>Review…</source>
        <translation>Ansehen…</translation>
    </message>
    <message>
        <source>New errors: %1</source>
        <translation>Neue Fehler: %1</translation>
    </message>
</context>
<context>
    <name>dlo::RunListModel</name>
    <message>
        <source>%1: %2</source>
        <comment>name of a plan, what it does</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Started (%1)</source>
        <comment>a time zone</comment>
        <translation>Gestartet (%1)</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>Patch</source>
        <translation>Patch</translation>
    </message>
    <message>
        <source>Verification</source>
        <translation>Überprüfung</translation>
    </message>
</context>
<context>
    <name>dlo::RunMarks</name>
    <message numerus="yes">
        <source>Run started: %Ln message(s)</source>
        <translation>
            <numerusform>Lauf gestartet: %Ln Nachricht</numerusform>
            <numerusform>Lauf gestartet: %Ln Nachrichten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Run “%1” started: %Ln message(s)</source>
        <translation>
            <numerusform>Lauf „%1“ gestartet: %Ln Nachricht</numerusform>
            <numerusform>Lauf „%1“ gestartet: %Ln Nachrichten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln failed again</source>
        <translation>
            <numerusform>%Ln erneut fehlgeschlagen</numerusform>
            <numerusform>%Ln erneut fehlgeschlagen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::RunPane</name>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Stoppen</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>&amp;Fortsetzen</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pausieren</translation>
    </message>
    <message>
        <source>Start &amp;now</source>
        <translation>&amp;Jetzt starten</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>when a run starts, and what it does</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1 %2 of %3</source>
        <comment>what a run does, how many letters have ended, of how many</comment>
        <translation>%1 %2 von %3</translation>
    </message>
    <message>
        <source>Only pr&amp;oblems</source>
        <translation>Nur Pr&amp;obleme</translation>
    </message>
    <message>
        <source>Only repeat &amp;failures</source>
        <translation>Nur &amp;erneut fehlgeschlagene</translation>
    </message>
    <message>
        <source>Re&amp;try failed…</source>
        <translation>Fehlgeschlagene &amp;wiederholen…</translation>
    </message>
    <message>
        <source>Messages in this run</source>
        <translation>Nachrichten dieses Laufs</translation>
    </message>
    <message>
        <source>Before the interruption: %1.</source>
        <translation>Vor der Unterbrechung: %1.</translation>
    </message>
    <message>
        <source>No problems so far.</source>
        <translation>Bisher keine Probleme.</translation>
    </message>
    <message>
        <source>Show in trash</source>
        <translation>Im Papierkorb anzeigen</translation>
    </message>
    <message>
        <source>Redrive progress</source>
        <translation>Redrive-Fortschritt</translation>
    </message>
    <message numerus="yes">
        <source>%Ln failed again</source>
        <translation>
            <numerusform>%Ln erneut fehlgeschlagen</numerusform>
            <numerusform>%Ln erneut fehlgeschlagen</numerusform>
        </translation>
    </message>
    <message>
        <source>Start now</source>
        <translation>Jetzt starten</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pausieren</translation>
    </message>
    <message>
        <source>To avoid this, stop the run and review the rest.</source>
        <translation>Um das zu vermeiden, stoppen Sie den Lauf und prüfen Sie den Rest.</translation>
    </message>
    <message>
        <source>No messages to list. %1.</source>
        <translation>Keine Nachrichten aufzulisten. %1.</translation>
    </message>
</context>
<context>
    <name>dlo::RunTableModel</name>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>%1, failed again</source>
        <comment>the outcome of an action</comment>
        <translation>%1, erneut fehlgeschlagen</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
</context>
<context>
    <name>dlo::RunsController</name>
    <message>
        <source>Started: %1</source>
        <translation>Gestartet: %1</translation>
    </message>
    <message>
        <source>Before the interruption: %1.</source>
        <translation>Vor der Unterbrechung: %1.</translation>
    </message>
    <message>
        <source>Remaining: %1. The run resumes with the same changes, destination and options.</source>
        <translation>Ausstehend: %1. Der Lauf wird mit denselben Änderungen, Zielen und Optionen fortgesetzt.</translation>
    </message>
    <message numerus="yes">
        <source>The stored plan omits %Ln decrypted payload(s). Messages are skipped if their payload is needed for sending.</source>
        <translation>
            <numerusform>Im gespeicherten Plan fehlt %Ln entschlüsselte Payload. Wird sie zum Senden benötigt, wird die Nachricht übersprungen.</numerusform>
            <numerusform>Im gespeicherten Plan fehlen %Ln entschlüsselte Payloads. Werden sie zum Senden benötigt, werden die Nachrichten übersprungen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Resume interrupted run</source>
        <translation>Unterbrochenen Lauf fortsetzen</translation>
    </message>
    <message>
        <source>Abandon interrupted run</source>
        <translation>Unterbrochenen Lauf verwerfen</translation>
    </message>
    <message>
        <source>The remaining messages are not processed and stay where they are.</source>
        <translation>Die ausstehenden Nachrichten werden nicht verarbeitet und bleiben, wo sie sind.</translation>
    </message>
    <message>
        <source>Completed actions are not undone. Actions with an unknown outcome stay in “Unfinished actions”.</source>
        <translation>Erledigte Aktionen werden nicht rückgängig gemacht. Aktionen mit unbekanntem Ergebnis bleiben unter „Offene Aktionen“.</translation>
    </message>
    <message>
        <source>Only the journal is updated. No request is sent to the broker.</source>
        <translation>Nur das Journal wird aktualisiert. An den Broker geht keine Anfrage.</translation>
    </message>
    <message>
        <source>&amp;Abandon run</source>
        <translation>Lauf &amp;verwerfen</translation>
    </message>
    <message>
        <source>Out of order: this may overtake messages whose outcome is still unknown.</source>
        <translation>Falsche Reihenfolge: Dies kann Nachrichten überholen, deren Ergebnis noch unbekannt ist.</translation>
    </message>
    <message>
        <source>Unknown outcomes and pending deletes are resolved first. What stays open is in “Unfinished actions”.</source>
        <translation>Unbekannte Ergebnisse und ausstehende Löschungen werden zuerst geklärt. Was offen bleibt, steht unter „Offene Aktionen“.</translation>
    </message>
</context>
<context>
    <name>dlo::RunsDialog</name>
    <message>
        <source>Runs</source>
        <translation>Läufe</translation>
    </message>
    <message>
        <source>Only runs with repeat &amp;failures</source>
        <translation>Nur Läufe mit &amp;erneuten Fehlschlägen</translation>
    </message>
    <message>
        <source>&amp;Resume…</source>
        <translation>&amp;Fortsetzen…</translation>
    </message>
    <message>
        <source>&amp;Abandon…</source>
        <translation>&amp;Verwerfen…</translation>
    </message>
    <message>
        <source>Last recorded: %1</source>
        <translation>Zuletzt erfasst: %1</translation>
    </message>
    <message>
        <source>Dead Letter Office exited before this run finished. Any actions with an unknown outcome are in “Unfinished actions”.</source>
        <translation>Dead Letter Office wurde vor dem Ende dieses Laufs beendet. Etwaige Aktionen mit unbekanntem Ergebnis stehen unter „Offene Aktionen“.</translation>
    </message>
    <message>
        <source>Patch: %1</source>
        <translation>Patch: %1</translation>
    </message>
    <message>
        <source>No runs yet. To start one, select several messages and choose Redrive or Delete. Interrupted runs can be resumed here.</source>
        <translation>Noch keine Läufe. Wählen Sie mehrere Nachrichten und dann Redrive oder Löschen. Unterbrochene Läufe lassen sich hier fortsetzen.</translation>
    </message>
</context>
<context>
    <name>dlo::SamplesView</name>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Consumer group</source>
        <translation>Consumer-Gruppe</translation>
    </message>
    <message numerus="yes">
        <source>%Ln sample message(s)</source>
        <translation>
            <numerusform>%Ln Beispielnachricht</numerusform>
            <numerusform>%Ln Beispielnachrichten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more message(s)</source>
        <translation>
            <numerusform>und %Ln weitere Nachricht</numerusform>
            <numerusform>und %Ln weitere Nachrichten</numerusform>
        </translation>
    </message>
    <message>
        <source>Preview is out of date. Updating…</source>
        <translation>Die Vorschau ist veraltet und wird aktualisiert…</translation>
    </message>
    <message>
        <source>The payload is in the plan file, which has changed or cannot be read.</source>
        <translation>Die Payload liegt in der Plandatei, die geändert wurde oder nicht lesbar ist.</translation>
    </message>
    <message>
        <source>The broker returned no payload. This message will not be sent.</source>
        <translation>Der Broker hat keine Payload geliefert. Diese Nachricht wird nicht gesendet.</translation>
    </message>
    <message>
        <source>The payload was not decrypted, so it cannot be shown or changed. This message will not be sent.</source>
        <translation>Die Payload wurde nicht entschlüsselt und kann weder angezeigt noch geändert werden. Diese Nachricht wird nicht gesendet.</translation>
    </message>
    <message>
        <source>The change does not apply, so this message will not be sent: %1</source>
        <translation>Die Änderung passt nicht, daher wird diese Nachricht nicht gesendet: %1</translation>
    </message>
    <message>
        <source>The original message is unwrapped and sent byte for byte (%1).</source>
        <translation>Die ursprüngliche Nachricht wird entpackt und Byte für Byte gesendet (%1).</translation>
    </message>
    <message>
        <source>The change has no effect. The payload is sent as received (%1).</source>
        <translation>Die Änderung hat keine Wirkung. Die Payload wird wie empfangen gesendet (%1).</translation>
    </message>
    <message>
        <source>The payload is sent as received (%1).</source>
        <translation>Die Payload wird wie empfangen gesendet (%1).</translation>
    </message>
    <message>
        <source>Sample: %L1 of %L2</source>
        <translation>Stichprobe: %L1 von %L2</translation>
    </message>
</context>
<context>
    <name>dlo::SaveFixForm</name>
    <message>
        <source>Save &amp;fix</source>
        <translation>Korrektur speic&amp;hern</translation>
    </message>
    <message>
        <source>Write its decrypted values to disk</source>
        <translation>Entschlüsselte Werte speichern</translation>
    </message>
    <message>
        <source>Replace the saved fix</source>
        <translation>Gespeicherte ersetzen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Suggest this fix when the failure cause returns</source>
        <translation>Diese Korrektur vorschlagen, wenn die Fehlerursache wieder auftritt</translation>
    </message>
    <message>
        <source>Name:</source>
        <translation>Name:</translation>
    </message>
    <message>
        <source>Saved as “%1”.</source>
        <translation>Als „%1“ gespeichert.</translation>
    </message>
</context>
<context>
    <name>dlo::SavePlanDialog</name>
    <message>
        <source>Save plan</source>
        <translation>Plan speichern</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>&amp;Browse…</source>
        <translation>D&amp;urchsuchen…</translation>
    </message>
    <message>
        <source>&amp;Name:</source>
        <translation>&amp;Name:</translation>
    </message>
    <message>
        <source>&amp;File:</source>
        <translation>&amp;Datei:</translation>
    </message>
    <message>
        <source>Include &amp;decrypted payloads</source>
        <translation>&amp;Entschlüsselte Payloads einschließen</translation>
    </message>
    <message>
        <source>&amp;Replace the existing file</source>
        <translation>&amp;Vorhandene Datei ersetzen</translation>
    </message>
    <message>
        <source>For example: new currency, ticket 4711</source>
        <translation>Zum Beispiel: neue Währung, Ticket 4711</translation>
    </message>
    <message>
        <source>Choose a file.</source>
        <translation>Wählen Sie eine Datei.</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>Wird gespeichert…</translation>
    </message>
    <message>
        <source>The file contains the messages, their payloads and the action. In a team folder, others can read it.</source>
        <translation>Die Datei enthält die Nachrichten, ihre Payloads und die Aktion. In einem Teamordner können andere sie lesen.</translation>
    </message>
</context>
<context>
    <name>dlo::SavedFixesDialog</name>
    <message>
        <source>Re&amp;name</source>
        <translation>&amp;Umbenennen</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>&amp;Undo remove</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>Saved fixes</source>
        <translation>Gespeicherte Korrekturen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>Failure cause</source>
        <translation>Fehlerursache</translation>
    </message>
    <message>
        <source>No saved fixes. Edit a message, apply the edit to similar messages and click “Save fix” in the review.</source>
        <translation>Keine gespeicherten Korrekturen. Bearbeiten Sie eine Nachricht, wenden Sie die Änderung auf ähnliche an und klicken Sie dort auf „Korrektur speichern“.</translation>
    </message>
</context>
<context>
    <name>dlo::SchemaView</name>
    <message>
        <source>The payload matches the schema.</source>
        <translation>Die Payload entspricht dem Schema.</translation>
    </message>
    <message>
        <source>&amp;Attach from file…</source>
        <translation>Aus Datei &amp;zuordnen…</translation>
    </message>
    <message>
        <source>&amp;Save schema as…</source>
        <translation>Schema &amp;speichern unter…</translation>
    </message>
    <message>
        <source>&amp;Detach</source>
        <translation>Zuordnung auf&amp;heben</translation>
    </message>
    <message>
        <source>JSON (*.json *.jsonl *.ndjson);;All files (*)</source>
        <translation>JSON (*.json *.jsonl *.ndjson);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>&amp;Replace</source>
        <translation>&amp;Ersetzen</translation>
    </message>
    <message>
        <source>Vi&amp;olations</source>
        <translation>&amp;Verstöße</translation>
    </message>
    <message>
        <source>Show schema violations</source>
        <translation>Schemaverstöße anzeigen</translation>
    </message>
    <message>
        <source>Schema violations</source>
        <translation>Schemaverstöße</translation>
    </message>
    <message>
        <source>Not validated against the schema: the payload is too large for the editor.</source>
        <translation>Nicht gegen das Schema geprüft: Die Payload ist zu groß für den Editor.</translation>
    </message>
    <message>
        <source>Not validated against the schema: the payload is encrypted.</source>
        <translation>Nicht gegen das Schema geprüft: Die Payload ist verschlüsselt.</translation>
    </message>
    <message>
        <source>Not validated against the schema. Switch to the JSON view to validate.</source>
        <translation>Nicht gegen das Schema geprüft. Wechseln Sie dazu in die JSON-Ansicht.</translation>
    </message>
    <message>
        <source>At least %1 schema violations.</source>
        <translation>Mindestens %1 Schemaverstöße.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln schema violation(s).</source>
        <translation>
            <numerusform>%Ln Schemaverstoß.</numerusform>
            <numerusform>%Ln Schemaverstöße.</numerusform>
        </translation>
    </message>
    <message>
        <source>Infer a schema from the editor&apos;s content</source>
        <translation>Schema aus dem Inhalt des Editors ableiten</translation>
    </message>
    <message>
        <source>Unavailable: this payload was encrypted, and inferred schemas are written to disk</source>
        <translation>Nicht verfügbar: Diese Payload war verschlüsselt, und abgeleitete Schemas werden in einer Datei gespeichert</translation>
    </message>
    <message>
        <source>Loading schema…</source>
        <translation>Schema wird geladen…</translation>
    </message>
    <message>
        <source>&amp;Schema</source>
        <translation>S&amp;chema</translation>
    </message>
    <message>
        <source>JSON Schema for this queue&apos;s payloads</source>
        <translation>JSON Schema für die Payloads dieser Queue</translation>
    </message>
    <message>
        <source>Validate this queue&apos;s payloads against a JSON Schema</source>
        <translation>Payloads dieser Queue gegen ein JSON Schema prüfen</translation>
    </message>
    <message>
        <source>Infer from sample &amp;file…</source>
        <translation>Aus &amp;Beispieldatei ableiten…</translation>
    </message>
    <message>
        <source>One JSON payload, an array of payloads or one payload per line</source>
        <translation>Eine JSON-Payload, ein Array von Payloads oder eine Payload pro Zeile</translation>
    </message>
    <message>
        <source>Infer from &amp;this payload</source>
        <translation>Aus &amp;dieser Payload ableiten</translation>
    </message>
    <message>
        <source>&amp;Infer from accepted payloads</source>
        <translation>Aus &amp;angenommenen Payloads ableiten</translation>
    </message>
    <message>
        <source>Use the payloads in the journal that were republished to this queue</source>
        <translation>Payloads aus dem Journal verwenden, die in dieser Queue neu veröffentlicht wurden</translation>
    </message>
    <message>
        <source>Save the attached schema to a file</source>
        <translation>Zugeordnetes Schema in einer Datei speichern</translation>
    </message>
    <message>
        <source>Remove the schema from this queue</source>
        <translation>Schema von dieser Queue entfernen</translation>
    </message>
    <message>
        <source>Attach JSON Schema</source>
        <translation>JSON Schema zuordnen</translation>
    </message>
    <message>
        <source>Infer schema from sample payloads</source>
        <translation>Schema aus Beispiel-Payloads ableiten</translation>
    </message>
    <message>
        <source>Save JSON Schema</source>
        <translation>JSON Schema speichern</translation>
    </message>
    <message>
        <source>Cancelled: a different queue is now shown.</source>
        <translation>Abgebrochen: Inzwischen wird eine andere Queue angezeigt.</translation>
    </message>
    <message>
        <source>Could not attach the schema. %1</source>
        <translation>Das Schema konnte nicht zugeordnet werden. %1</translation>
    </message>
    <message>
        <source>Schema attached to this queue.</source>
        <translation>Das Schema wurde dieser Queue zugeordnet.</translation>
    </message>
    <message>
        <source>The journal has no payloads that were republished to this queue and accepted. It does not store payloads that were encrypted.</source>
        <translation>Das Journal enthält keine Payloads, die in dieser Queue neu veröffentlicht und angenommen wurden. Payloads, die verschlüsselt waren, speichert es nicht.</translation>
    </message>
    <message>
        <source>Could not infer a schema. %1</source>
        <translation>Kein Schema abgeleitet. %1</translation>
    </message>
    <message numerus="yes">
        <source>Schema inferred from %Ln payload(s) and attached to this queue.</source>
        <translation>
            <numerusform>Schema aus %Ln Payload abgeleitet und dieser Queue zugeordnet.</numerusform>
            <numerusform>Schema aus %Ln Payloads abgeleitet und dieser Queue zugeordnet.</numerusform>
        </translation>
    </message>
    <message>
        <source>The inferred schema is larger than %1 and was not attached.</source>
        <translation>Das abgeleitete Schema ist größer als %1 und wurde nicht zugeordnet.</translation>
    </message>
    <message>
        <source>Replace schema</source>
        <translation>Schema ersetzen</translation>
    </message>
    <message>
        <source>Replace the schema attached to %1?</source>
        <translation>Das Schema von %1 ersetzen?</translation>
    </message>
    <message>
        <source>The current schema will be discarded. To keep it, save it first.</source>
        <translation>Das bisherige Schema wird verworfen. Speichern Sie es zuerst, um es zu behalten.</translation>
    </message>
    <message>
        <source>Could not store the schema: %1</source>
        <translation>Das Schema konnte nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Schema saved.</source>
        <translation>Schema gespeichert.</translation>
    </message>
    <message>
        <source>Could not save the schema: %1</source>
        <translation>Das Schema konnte nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Schema detached. This queue&apos;s payloads are no longer validated.</source>
        <translation>Zuordnung aufgehoben. Die Payloads dieser Queue werden nicht mehr geprüft.</translation>
    </message>
    <message>
        <source>Could not detach the schema: %1</source>
        <translation>Die Zuordnung konnte nicht aufgehoben werden: %1</translation>
    </message>
</context>
<context>
    <name>dlo::SearchHint</name>
    <message>
        <source>Use suggestion</source>
        <translation>Übernehmen</translation>
    </message>
    <message>
        <source>Search as phrase</source>
        <translation>Als Phrase suchen</translation>
    </message>
    <message>
        <source>Search for the text exactly as typed (Shift+Enter in the filter field)</source>
        <translation>Den Text genau wie eingegeben suchen (Umschalt+Eingabe im Filterfeld)</translation>
    </message>
    <message>
        <source>%1 The list is unchanged.</source>
        <translation>%1 Die Liste bleibt unverändert.</translation>
    </message>
    <message>
        <source>Suggestion: %1</source>
        <translation>Vorschlag: %1</translation>
    </message>
</context>
<context>
    <name>dlo::SearchSuggester</name>
    <message>
        <source>Filter suggestions</source>
        <translation>Filtervorschläge</translation>
    </message>
</context>
<context>
    <name>dlo::SecretFields</name>
    <message>
        <source>%1 (registry)</source>
        <translation>%1 (Registry)</translation>
    </message>
    <message>
        <source>%1 (token URL)</source>
        <translation>%1 (Token-URL)</translation>
    </message>
    <message>
        <source>Trust store password</source>
        <translation>Truststore-Passwort</translation>
    </message>
    <message>
        <source>Key store password</source>
        <translation>Keystore-Passwort</translation>
    </message>
    <message>
        <source>Key password</source>
        <translation>Schlüsselpasswort</translation>
    </message>
    <message>
        <source>Client key (PEM text)</source>
        <translation>Client-Schlüssel (PEM-Text)</translation>
    </message>
    <message>
        <source>Leave empty to keep unchanged</source>
        <translation>Zum Beibehalten leer lassen</translation>
    </message>
    <message>
        <source>Enter the value of the header %1.</source>
        <translation>Geben Sie den Wert des Headers %1 ein.</translation>
    </message>
</context>
<context>
    <name>dlo::SendController</name>
    <message>
        <source>Not sent. %1</source>
        <translation>Nicht gesendet. %1</translation>
    </message>
    <message>
        <source>Correct the headers and try again.</source>
        <translation>Korrigieren Sie die Header und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Correct the payload and try again.</source>
        <translation>Korrigieren Sie die Payload und versuchen Sie es erneut.</translation>
    </message>
</context>
<context>
    <name>dlo::SentBefore</name>
    <message>
        <source>Probably failed again: a message with the same content was redriven from here %1.</source>
        <translation>Vermutlich erneut fehlgeschlagen: Eine Nachricht mit gleichem Inhalt wurde %1 von hier per Redrive gesendet.</translation>
    </message>
    <message>
        <source>Redriven from here %1 and failed again.</source>
        <translation>Von hier %1 per Redrive gesendet und erneut fehlgeschlagen.</translation>
    </message>
</context>
<context>
    <name>dlo::SentBeforeForm</name>
    <message>
        <source>Send even if sent &amp;before (creates duplicates)</source>
        <translation>Trotzdem senden (erzeugt Dup&amp;likate)</translation>
    </message>
    <message>
        <source>A message is skipped if sending it again would create a duplicate.</source>
        <translation>Eine Nachricht wird übersprungen, wenn erneutes Senden ein Duplikat erzeugen würde.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) were or may have been sent before.</source>
        <translation>
            <numerusform>%Ln Nachricht wurde bereits oder möglicherweise bereits gesendet.</numerusform>
            <numerusform>%Ln Nachrichten wurden bereits oder möglicherweise bereits gesendet.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::SignInForm</name>
    <message>
        <source>Secret from a command</source>
        <translation>Secret aus einem Befehl</translation>
    </message>
    <message>
        <source>The command prints the password or token, and runs again when that is rejected.</source>
        <translation>Der Befehl gibt das Passwort oder Token aus und läuft erneut, wenn es abgelehnt wird.</translation>
    </message>
    <message>
        <source>Co&amp;mmand:</source>
        <translation>Be&amp;fehl:</translation>
    </message>
    <message>
        <source>Send in &amp;header:</source>
        <translation>Im &amp;Header senden:</translation>
    </message>
    <message>
        <source>Optional, such as Cookie: session={secret}</source>
        <translation>Optional, etwa Cookie: session={secret}</translation>
    </message>
    <message>
        <source>Secret headers</source>
        <translation>Geheime Header</translation>
    </message>
    <message>
        <source>For a gateway in front of the broker. The values are saved in the system keychain.</source>
        <translation>Für ein Gateway vor dem Broker. Die Werte werden im Schlüsselbund des Systems gespeichert.</translation>
    </message>
    <message>
        <source>Header &amp;names:</source>
        <translation>Header-&amp;Namen:</translation>
    </message>
</context>
<context>
    <name>dlo::StartForm</name>
    <message>
        <source>Sc&amp;hedule for</source>
        <translation>Start&amp;zeit:</translation>
    </message>
    <message>
        <source>The run starts only if Dead Letter Office is still running, in its window or in the tray</source>
        <translation>Der Lauf startet nur, wenn Dead Letter Office noch läuft, im Fenster oder im Infobereich</translation>
    </message>
    <message>
        <source>Start date and time</source>
        <translation>Startdatum und -zeit</translation>
    </message>
    <message>
        <source>The start time is in the past.</source>
        <translation>Die Startzeit liegt in der Vergangenheit.</translation>
    </message>
    <message>
        <source>The start time must be within %1 days.</source>
        <translation>Die Startzeit muss innerhalb von %1 Tagen liegen.</translation>
    </message>
</context>
<context>
    <name>dlo::StartGuard</name>
    <message>
        <source>The last start failed, so the window opened with the default layout.</source>
        <translation>Der letzte Start ist fehlgeschlagen. Das Fenster wurde daher mit dem Standardlayout geöffnet.</translation>
    </message>
    <message>
        <source>Your other settings are unchanged. The previous file is kept as %1.</source>
        <translation>Ihre übrigen Einstellungen sind unverändert. Die bisherige Datei wurde als %1 gesichert.</translation>
    </message>
    <message>
        <source>Several starts failed, so the window opened with the default layout and settings. Masking rules, saved filters and decryption keys are not loaded.</source>
        <translation>Mehrere Starts sind fehlgeschlagen. Das Fenster wurde daher mit Standardlayout und Standardeinstellungen geöffnet. Maskierungsregeln, gespeicherte Filter und Schlüssel zur Entschlüsselung sind nicht geladen.</translation>
    </message>
    <message>
        <source>To get them back, quit and rename %1 to window.ini.</source>
        <translation>Um sie wiederherzustellen, beenden Sie das Programm und benennen Sie %1 in window.ini um.</translation>
    </message>
    <message>
        <source>window.ini was not a regular file, so the window opened with the default layout and settings.</source>
        <translation>window.ini war keine reguläre Datei. Das Fenster wurde daher mit Standardlayout und Standardeinstellungen geöffnet.</translation>
    </message>
    <message>
        <source>It is kept as %1.</source>
        <translation>Sie wurde als %1 gesichert.</translation>
    </message>
    <message>
        <source>The saved layout is damaged, so the window opened with the default layout.</source>
        <translation>Das gespeicherte Layout ist beschädigt. Das Fenster wurde daher mit dem Standardlayout geöffnet.</translation>
    </message>
</context>
<context>
    <name>dlo::StartPage</name>
    <message>
        <source>Dead Letter Office</source>
        <translation>Dead Letter Office</translation>
    </message>
    <message>
        <source>New connection…</source>
        <translation>Neue Verbindung…</translation>
    </message>
    <message>
        <source>Connect to %1</source>
        <translation>Mit %1 verbinden</translation>
    </message>
    <message>
        <source>See which queues and consumer groups are failing, find the cause, then repair and redrive their messages. A redrive deletes nothing until its replacement is accepted.</source>
        <translation>Fehler in Queues und Consumer-Gruppen erkennen, die Ursache finden, Nachrichten korrigieren und erneut zustellen. Ein Redrive löscht nichts, bevor der Ersatz angenommen wurde.</translation>
    </message>
    <message>
        <source>Practice mode</source>
        <translation>Übungsmodus</translation>
    </message>
    <message>
        <source>Try every feature on a simulated broker with sample dead letters. Nothing leaves this computer.</source>
        <translation>Alle Funktionen mit einem simulierten Broker und Beispieldaten ausprobieren. Nichts verlässt diesen Computer.</translation>
    </message>
    <message>
        <source>Connect to %1.</source>
        <translation>Mit %1 verbinden.</translation>
    </message>
</context>
<context>
    <name>dlo::StepForm</name>
    <message>
        <source>Number</source>
        <translation>Zahl</translation>
    </message>
    <message>
        <source>Decimal sign:</source>
        <translation>Dezimalzeichen:</translation>
    </message>
    <message>
        <source>Detected, unless it is ambiguous</source>
        <translation>Wird erkannt, sofern es eindeutig ist</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Upper case</source>
        <translation>Großbuchstaben</translation>
    </message>
    <message>
        <source>Lower case</source>
        <translation>Kleinbuchstaben</translation>
    </message>
    <message>
        <source>Trimmed text</source>
        <translation>Text ohne umgebenden Leerraum</translation>
    </message>
    <message>
        <source>Another date format</source>
        <translation>Anderes Datumsformat</translation>
    </message>
    <message>
        <source>Time zone:</source>
        <translation>Zeitzone:</translation>
    </message>
    <message>
        <source>For times without one: UTC, +02:00 or Europe/Berlin</source>
        <translation>Für Zeiten ohne Zone: UTC, +02:00 oder Europe/Berlin</translation>
    </message>
    <message>
        <source>True or false</source>
        <translation>Wahrheitswert</translation>
    </message>
    <message>
        <source>Scaled number</source>
        <translation>Skalierte Zahl</translation>
    </message>
    <message>
        <source>Power of ten:</source>
        <translation>Zehnerpotenz:</translation>
    </message>
    <message>
        <source>2 multiplies by 100, and -3 divides by 1000</source>
        <translation>2 multipliziert mit 100, -3 teilt durch 1000</translation>
    </message>
    <message>
        <source>Rounded number</source>
        <translation>Gerundete Zahl</translation>
    </message>
    <message>
        <source>Decimal places:</source>
        <translation>Nachkommastellen:</translation>
    </message>
    <message>
        <source>Integer</source>
        <translation>Ganzzahl</translation>
    </message>
    <message>
        <source>Shortened text</source>
        <translation>Gekürzter Text</translation>
    </message>
    <message>
        <source>Maximum length:</source>
        <translation>Maximale Länge:</translation>
    </message>
    <message>
        <source>Text without certain characters</source>
        <translation>Text ohne bestimmte Zeichen</translation>
    </message>
    <message>
        <source>Characters:</source>
        <translation>Zeichen:</translation>
    </message>
    <message>
        <source>Allowed spelling</source>
        <translation>Erlaubte Schreibweise</translation>
    </message>
    <message>
        <source>Allowed values:</source>
        <translation>Erlaubte Werte:</translation>
    </message>
    <message>
        <source>Array with this value</source>
        <translation>Array mit diesem Wert</translation>
    </message>
    <message>
        <source>Only element of the array</source>
        <translation>Einziges Element des Arrays</translation>
    </message>
    <message>
        <source>Array of the text&apos;s parts</source>
        <translation>Array aus den Teilen des Texts</translation>
    </message>
    <message>
        <source>Separator:</source>
        <translation>Trennzeichen:</translation>
    </message>
    <message>
        <source>JSON from a string</source>
        <translation>JSON aus einem String</translation>
    </message>
    <message>
        <source>JSON as a string</source>
        <translation>JSON als String</translation>
    </message>
    <message>
        <source>Text with prefix or suffix</source>
        <translation>Text mit Präfix oder Suffix</translation>
    </message>
    <message>
        <source>Prefix, suffix:</source>
        <translation>Präfix, Suffix:</translation>
    </message>
    <message>
        <source>Path:</source>
        <translation>Pfad:</translation>
    </message>
    <message>
        <source>/order/currency or /lines/*/price</source>
        <translation>/order/currency oder /lines/*/price</translation>
    </message>
    <message>
        <source>New val&amp;ue:</source>
        <translation>Ne&amp;uer Wert:</translation>
    </message>
    <message>
        <source>JSON value, such as &quot;EUR&quot;, 12.50 or null</source>
        <translation>JSON-Wert, z. B. &quot;EUR&quot;, 12.50 oder null</translation>
    </message>
    <message>
        <source>Only if it is:</source>
        <translation>Nur bei Wert:</translation>
    </message>
    <message>
        <source>Any value</source>
        <translation>Beliebiger Wert</translation>
    </message>
    <message>
        <source>Patch</source>
        <translation>Patch</translation>
    </message>
    <message>
        <source>/order/currency or $.lines[*].price</source>
        <translation>/order/currency oder $.lines[*].price</translation>
    </message>
    <message>
        <source>Find:</source>
        <translation>Suchen:</translation>
    </message>
    <message>
        <source>Re&amp;gular expression</source>
        <translation>Re&amp;gulärer Ausdruck</translation>
    </message>
    <message>
        <source>Convert to:</source>
        <translation>Umwandeln in:</translation>
    </message>
    <message>
        <source>iso, seconds, milliseconds or dd.MM.yyyy HH:mm</source>
        <translation>iso, seconds, milliseconds oder dd.MM.yyyy HH:mm</translation>
    </message>
    <message>
        <source>Old format:</source>
        <translation>Altes Format:</translation>
    </message>
    <message>
        <source>New format:</source>
        <translation>Neues Format:</translation>
    </message>
    <message>
        <source>Repair:</source>
        <translation>Reparatur:</translation>
    </message>
    <message>
        <source>New path:</source>
        <translation>Neuer Pfad:</translation>
    </message>
    <message>
        <source>Enter both paths. $ stands for the whole payload.</source>
        <translation>Geben Sie beide Pfade ein. $ steht für die ganze Payload.</translation>
    </message>
</context>
<context>
    <name>dlo::StepList</name>
    <message>
        <source>Set a field</source>
        <translation>Feld setzen</translation>
    </message>
    <message>
        <source>Add a missing field</source>
        <translation>Fehlendes Feld ergänzen</translation>
    </message>
    <message>
        <source>Remove a field</source>
        <translation>Feld entfernen</translation>
    </message>
    <message>
        <source>Rename or move a field</source>
        <translation>Feld umbenennen oder verschieben</translation>
    </message>
    <message>
        <source>Convert a field</source>
        <translation>Feld umwandeln</translation>
    </message>
    <message>
        <source>Find and replace</source>
        <translation>Suchen und ersetzen</translation>
    </message>
    <message>
        <source>Values from a CSV file</source>
        <translation>Werte aus einer CSV-Datei</translation>
    </message>
    <message>
        <source>Repair broken JSON</source>
        <translation>Defektes JSON reparieren</translation>
    </message>
    <message>
        <source>Apply JSON Merge Patch</source>
        <translation>JSON Merge Patch anwenden</translation>
    </message>
    <message>
        <source>Apply JSON Patch</source>
        <translation>JSON Patch anwenden</translation>
    </message>
    <message>
        <source>Add ste&amp;p</source>
        <translation>Neuer Ar&amp;beitsschritt</translation>
    </message>
    <message>
        <source>The step may contain masked values.</source>
        <translation>Der Schritt kann maskierte Werte enthalten.</translation>
    </message>
    <message>
        <source>Change step</source>
        <translation>Schritt ändern</translation>
    </message>
    <message>
        <source>Remove step</source>
        <translation>Schritt entfernen</translation>
    </message>
    <message>
        <source>Payload: unchanged</source>
        <translation>Payload: unverändert</translation>
    </message>
    <message>
        <source>Decoded as %1 and encoded again</source>
        <translation>Als %1 dekodiert und wieder kodiert</translation>
    </message>
</context>
<context>
    <name>dlo::SummaryFooter</name>
    <message>
        <source>Next listed expiry: %1 %2</source>
        <comment>a time and its zone</comment>
        <translation>Nächster gelisteter Ablauf: %1 %2</translation>
    </message>
    <message>
        <source>Server-side redrive</source>
        <translation>Serverseitiger Redrive</translation>
    </message>
    <message>
        <source>Last redrive: %1</source>
        <translation>Letzter Redrive: %1</translation>
    </message>
</context>
<context>
    <name>dlo::TextZoom</name>
    <message>
        <source>The text already has this size.</source>
        <translation>Der Text hat bereits diese Größe.</translation>
    </message>
</context>
<context>
    <name>dlo::TicketController</name>
    <message>
        <source>Select a failure cause or a message first.</source>
        <translation>Wählen Sie zuerst eine Fehlerursache oder eine Nachricht aus.</translation>
    </message>
    <message>
        <source>Copy for ticket</source>
        <translation>Für Ticket kopieren</translation>
    </message>
    <message>
        <source>The sample message was decrypted. Include its payload and headers in the ticket?</source>
        <translation>Die Beispielnachricht wurde entschlüsselt. Payload und Header in das Ticket aufnehmen?</translation>
    </message>
    <message>
        <source>The masking rules apply either way.</source>
        <translation>Die Maskierungsregeln gelten in jedem Fall.</translation>
    </message>
    <message>
        <source>&amp;Omit</source>
        <translation>&amp;Weglassen</translation>
    </message>
    <message>
        <source>&amp;Include</source>
        <translation>Auf&amp;nehmen</translation>
    </message>
    <message>
        <source>Ticket text copied with the masking rules applied.</source>
        <translation>Tickettext mit angewendeten Maskierungsregeln kopiert.</translation>
    </message>
    <message>
        <source>This file names no broker.</source>
        <translation>Diese Datei nennt keinen Broker.</translation>
    </message>
    <message>
        <source>Copied a link to one message, because the failure cause contains masked data.</source>
        <translation>Link zu einer Nachricht kopiert, weil die Fehlerursache maskierte Daten enthält.</translation>
    </message>
    <message>
        <source>Link to the failure cause copied.</source>
        <translation>Link zur Fehlerursache kopiert.</translation>
    </message>
    <message>
        <source>Ticket text copied. Still readable, and perhaps private: %1.</source>
        <translation>Tickettext kopiert. Noch lesbar und womöglich vertraulich: %1.</translation>
    </message>
</context>
<context>
    <name>dlo::TicketTr</name>
    <message>
        <source>Consumer group</source>
        <translation>Consumer-Gruppe</translation>
    </message>
    <message>
        <source>With this cause</source>
        <translation>Mit dieser Ursache</translation>
    </message>
    <message>
        <source>Loaded dead letters</source>
        <translation>Geladene Dead Letters</translation>
    </message>
    <message>
        <source>Counts</source>
        <translation>Anzahl</translation>
    </message>
    <message>
        <source>The list was not fully loaded, so there may be more.</source>
        <translation>Die Liste war nicht vollständig geladen; es kann weitere geben.</translation>
    </message>
    <message>
        <source>Sample message</source>
        <translation>Beispielnachricht</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>Wiederholungen</translation>
    </message>
    <message>
        <source>Error:</source>
        <translation>Fehler:</translation>
    </message>
    <message>
        <source>The payload and headers are omitted because the message was decrypted.</source>
        <translation>Payload und Header fehlen, weil die Nachricht entschlüsselt wurde.</translation>
    </message>
    <message>
        <source>Headers:</source>
        <translation>Header:</translation>
    </message>
    <message>
        <source>The payload is binary (%1).</source>
        <translation>Die Payload ist binär (%1).</translation>
    </message>
    <message>
        <source>Payload:</source>
        <translation>Payload:</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>Replay</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Republish</source>
        <translation>Neu veröffentlichen</translation>
    </message>
    <message>
        <source>%1 (run %2)</source>
        <translation>%1 (Lauf %2)</translation>
    </message>
    <message>
        <source>Actions taken</source>
        <translation>Ausgeführte Aktionen</translation>
    </message>
    <message>
        <source>The journal could not be read.</source>
        <translation>Das Journal konnte nicht gelesen werden.</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Not done</source>
        <translation>Nicht erledigt</translation>
    </message>
    <message>
        <source>Unfinished</source>
        <translation>Nicht abgeschlossen</translation>
    </message>
    <message>
        <source>None in this computer&apos;s journal.</source>
        <translation>Keine im Journal dieses Computers.</translation>
    </message>
    <message>
        <source>Older journal entries were not searched.</source>
        <translation>Ältere Journaleinträge wurden nicht durchsucht.</translation>
    </message>
    <message>
        <source>Dead letters in %1 (%2)</source>
        <translation>Dead Letters in %1 (%2)</translation>
    </message>
    <message>
        <source>Failure cause</source>
        <translation>Fehlerursache</translation>
    </message>
    <message>
        <source>Deleted as a side effect</source>
        <translation>Als Nebeneffekt gelöscht</translation>
    </message>
    <message>
        <source>First failure</source>
        <translation>Erster Fehler</translation>
    </message>
    <message>
        <source>Last failure</source>
        <translation>Letzter Fehler</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Gestartet</translation>
    </message>
    <message>
        <source>As of %1.</source>
        <translation>Stand: %1.</translation>
    </message>
    <message>
        <source>Failed again (at least)</source>
        <translation>Erneut fehlgeschlagen (mindestens)</translation>
    </message>
    <message>
        <source>To open it, paste this into the filter of Dead Letter Office: %1</source>
        <translation>Zum Öffnen in den Filter von Dead Letter Office einfügen: %1</translation>
    </message>
    <message>
        <source>Verification</source>
        <translation>Überprüfung</translation>
    </message>
</context>
<context>
    <name>dlo::TrashController</name>
    <message>
        <source>Nothing returns to the DLQ.</source>
        <translation>Nichts kehrt in die DLQ zurück.</translation>
    </message>
    <message>
        <source>The original stays handled. To undo that, reopen it in the list of handled messages.</source>
        <translation>Das Original bleibt bearbeitet. Um das rückgängig zu machen, öffnen Sie es in der Liste der bearbeiteten Nachrichten wieder.</translation>
    </message>
</context>
<context>
    <name>dlo::TrashLetterView</name>
    <message>
        <source>&amp;Payload</source>
        <translation>&amp;Payload</translation>
    </message>
    <message>
        <source>&amp;Headers</source>
        <translation>&amp;Header</translation>
    </message>
    <message>
        <source>De&amp;tails</source>
        <translation>De&amp;tails</translation>
    </message>
    <message>
        <source>H&amp;istory</source>
        <translation>&amp;Verlauf</translation>
    </message>
    <message>
        <source>Headers in the trash are read-only.</source>
        <translation>Header im Papierkorb sind schreibgeschützt.</translation>
    </message>
    <message>
        <source>Error: %1</source>
        <translation>Fehler: %1</translation>
    </message>
    <message>
        <source>Cannot read the payload. %1</source>
        <translation>Die Payload ist nicht lesbar. %1</translation>
    </message>
</context>
<context>
    <name>dlo::TrashModel</name>
    <message>
        <source>Queue</source>
        <translation>Queue</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>Payload</translation>
    </message>
    <message>
        <source>Deleted as a side effect</source>
        <translation>Als Nebeneffekt gelöscht</translation>
    </message>
    <message>
        <source>Erased</source>
        <comment>in the place of a payload&apos;s size</comment>
        <translation>Gelöscht</translation>
    </message>
    <message>
        <source>Not stored</source>
        <comment>in the place of a payload&apos;s size</comment>
        <translation>Nicht gespeichert</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>Consumer group</source>
        <translation>Consumer-Gruppe</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Time (%1)</source>
        <comment>a time zone</comment>
        <translation>Zeit (%1)</translation>
    </message>
    <message>
        <source>Saved on its last delivery</source>
        <translation>Bei letzter Zustellung gesichert</translation>
    </message>
</context>
<context>
    <name>dlo::TrashRuleDialog</name>
    <message>
        <source>Trash retention</source>
        <translation>Aufbewahrung im Papierkorb</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
</context>
<context>
    <name>dlo::TrashWindow</name>
    <message>
        <source>E&amp;xport journal…</source>
        <translation>Journal e&amp;xportieren…</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Stoppen</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>All connections</source>
        <translation>Alle Verbindungen</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>Gesamter Zeitraum</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Letzte 24 Stunden</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Letzte 7 Tage</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>Letzte 30 Tage</translation>
    </message>
    <message>
        <source>&amp;Find:</source>
        <translation>S&amp;uchen:</translation>
    </message>
    <message>
        <source>%1 shown</source>
        <translation>%1 angezeigt</translation>
    </message>
    <message>
        <source>In the trash: %1.</source>
        <translation>Im Papierkorb: %1.</translation>
    </message>
    <message>
        <source>Empty the trash?</source>
        <translation>Papierkorb leeren?</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>Wird exportiert…</translation>
    </message>
    <message>
        <source>&amp;Republish to queue…</source>
        <translation>In &amp;Queue neu veröffentlichen…</translation>
    </message>
    <message>
        <source>Rete&amp;ntion…</source>
        <translation>&amp;Aufbewahrung…</translation>
    </message>
    <message>
        <source>&amp;Empty trash…</source>
        <translation>Papierkorb &amp;leeren…</translation>
    </message>
    <message>
        <source>Messages in the trash</source>
        <translation>Nachrichten im Papierkorb</translation>
    </message>
    <message>
        <source>Queue, ID, error, reason, user or payload</source>
        <translation>Queue, ID, Fehler, Grund, Benutzer oder Payload</translation>
    </message>
    <message>
        <source>Search the trash</source>
        <translation>Papierkorb durchsuchen</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Suche läuft…</translation>
    </message>
    <message>
        <source>No matches.</source>
        <translation>Keine Treffer.</translation>
    </message>
    <message>
        <source>The trash is empty. Messages that you delete, republish or replay are kept here until you empty it or their retention ends.</source>
        <translation>Der Papierkorb ist leer. Nach Löschen, Neuveröffentlichen oder Replay bleiben Nachrichten hier, bis Sie ihn leeren oder die Aufbewahrung endet.</translation>
    </message>
    <message>
        <source>%1 found, searched back to %2…</source>
        <translation>%1 gefunden, durchsucht bis %2…</translation>
    </message>
    <message>
        <source>%1 shown, scroll for more</source>
        <translation>%1 angezeigt, weitere beim Scrollen</translation>
    </message>
    <message>
        <source>Select a message to view it.</source>
        <translation>Wählen Sie eine Nachricht aus, um sie anzuzeigen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) selected.</source>
        <translation>
            <numerusform>%Ln Nachricht ausgewählt.</numerusform>
            <numerusform>%Ln Nachrichten ausgewählt.</numerusform>
        </translation>
    </message>
    <message>
        <source>No message is selected.</source>
        <translation>Keine Nachricht ausgewählt.</translation>
    </message>
    <message>
        <source>At least one message cannot be republished: %1</source>
        <translation>Mindestens eine Nachricht kann nicht neu veröffentlicht werden: %1</translation>
    </message>
    <message>
        <source>Open the source connection “%1” first.</source>
        <translation>Öffnen Sie zuerst die Quellverbindung „%1“.</translation>
    </message>
    <message>
        <source>The selection is too large to republish at once (%1). Select fewer messages.</source>
        <translation>Die Auswahl ist zu groß, um sie auf einmal neu zu veröffentlichen (%1). Wählen Sie weniger Nachrichten aus.</translation>
    </message>
    <message>
        <source>Loading messages…</source>
        <translation>Nachrichten werden geladen…</translation>
    </message>
    <message>
        <source>Nothing was republished: a selected payload has since been deleted from the trash.</source>
        <translation>Es wurde nichts neu veröffentlicht: Eine ausgewählte Payload wurde inzwischen aus dem Papierkorb gelöscht.</translation>
    </message>
    <message numerus="yes">
        <source>Selected: %Ln message(s), %1 of payload.</source>
        <translation>
            <numerusform>Ausgewählt: %Ln Nachricht, %1 Payload.</numerusform>
            <numerusform>Ausgewählt: %Ln Nachrichten, %1 Payload.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln message(s) with an unfinished action will be kept.</source>
        <translation>
            <numerusform>%Ln Nachricht mit offener Aktion bleibt erhalten.</numerusform>
            <numerusform>%Ln Nachrichten mit offener Aktion bleiben erhalten.</numerusform>
        </translation>
    </message>
    <message>
        <source>Payloads, headers and errors are permanently deleted, and the messages can no longer be republished. This cannot be undone. The journal still records who sent or deleted them and when.</source>
        <translation>Payloads, Header und Fehlertexte werden endgültig gelöscht, und die Nachrichten lassen sich nicht mehr neu veröffentlichen. Dies kann nicht rückgängig gemacht werden. Im Journal bleibt erfasst, wer sie wann gesendet oder gelöscht hat.</translation>
    </message>
    <message>
        <source>Delete &amp;selected</source>
        <translation>Au&amp;swahl löschen</translation>
    </message>
    <message>
        <source>Delete &amp;all</source>
        <translation>Alle &amp;löschen</translation>
    </message>
    <message>
        <source>Emptying the trash…</source>
        <translation>Papierkorb wird geleert…</translation>
    </message>
    <message>
        <source>Export journal</source>
        <translation>Journal exportieren</translation>
    </message>
    <message>
        <source>Full journal, JSON Lines (*.jsonl)</source>
        <translation>Vollständiges Journal, JSON Lines (*.jsonl)</translation>
    </message>
    <message>
        <source>CSV table (*.csv)</source>
        <translation>CSV-Tabelle (*.csv)</translation>
    </message>
    <message>
        <source>&amp;Republish to %1…</source>
        <translation>In %1 &amp;neu veröffentlichen…</translation>
    </message>
    <message>
        <source>Trash</source>
        <translation>Papierkorb</translation>
    </message>
    <message>
        <source>Encrypted and encoded payloads are not searched.</source>
        <translation>Verschlüsselte und kodierte Payloads werden nicht durchsucht.</translation>
    </message>
</context>
<context>
    <name>dlo::TrayIcon</name>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pausieren</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>&amp;Fortsetzen</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>Dead Letter Office</source>
        <translation>Dead Letter Office</translation>
    </message>
    <message>
        <source>&amp;Show window</source>
        <translation>Fenster &amp;anzeigen</translation>
    </message>
</context>
<context>
    <name>dlo::TreeRowDelegate</name>
    <message>
        <source>Queues that are not dead-letter queues</source>
        <translation>Queues, die keine Dead-Letter-Queues sind</translation>
    </message>
    <message>
        <source>connecting…</source>
        <translation>wird verbunden…</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>nicht verbunden</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>offline</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>Blockiert</translation>
    </message>
</context>
<context>
    <name>dlo::UnfinishedBatchPane</name>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
    <message>
        <source>Unfinished actions</source>
        <translation>Offene Aktionen</translation>
    </message>
    <message>
        <source>If a message did arrive, sending it again delivers it twice. Check the destination first.</source>
        <translation>Ist eine Nachricht doch angekommen, wird sie bei erneutem Senden doppelt zugestellt. Prüfen Sie zuerst das Ziel.</translation>
    </message>
    <message>
        <source>Closed: %1 of %2.</source>
        <translation>Geschlossen: %1 von %2.</translation>
    </message>
    <message>
        <source>Still open: %1.</source>
        <translation>Noch offen: %1.</translation>
    </message>
    <message>
        <source>Not started: %1.</source>
        <translation>Nicht gestartet: %1.</translation>
    </message>
    <message>
        <source>Resume the run or send the dead letters again.</source>
        <translation>Setzen Sie den Lauf fort oder senden Sie die Dead Letters erneut.</translation>
    </message>
    <message>
        <source>Select an action to see why it is still open.</source>
        <translation>Wählen Sie eine Aktion aus, um zu sehen, warum sie noch offen ist.</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation>&amp;Stoppen</translation>
    </message>
    <message>
        <source>Resolve %1 actions?</source>
        <translation>%1 Aktionen klären?</translation>
    </message>
    <message>
        <source>Checks each action with the broker, oldest first, and completes it if possible.</source>
        <translation>Prüft jede Aktion beim Broker, die älteste zuerst, und schließt sie nach Möglichkeit ab.</translation>
    </message>
    <message>
        <source>&amp;Resolve</source>
        <translation>&amp;Klären</translation>
    </message>
    <message>
        <source>Mark %1 actions as sent?</source>
        <translation>%1 Aktionen als gesendet markieren?</translation>
    </message>
    <message>
        <source>Nothing is sent. The dead letters of republish and delete actions are deleted now; other actions are only closed.</source>
        <translation>Es wird nichts gesendet. Bei den Aktionen „Neu veröffentlichen“ und „Löschen“ werden die Dead Letters jetzt gelöscht; andere Aktionen werden nur geschlossen.</translation>
    </message>
    <message>
        <source>A message that did not arrive will be missing from the destination. Its only copy is then in the trash, which does not keep decrypted payloads. Check the destination first.</source>
        <translation>Eine nicht angekommene Nachricht fehlt im Ziel. Ihre einzige Kopie liegt dann im Papierkorb, der keine entschlüsselten Payloads aufbewahrt. Prüfen Sie zuerst das Ziel.</translation>
    </message>
    <message>
        <source>Mark as &amp;sent</source>
        <translation>Als &amp;gesendet markieren</translation>
    </message>
    <message>
        <source>Mark %1 actions as not sent?</source>
        <translation>%1 Aktionen als nicht gesendet markieren?</translation>
    </message>
    <message>
        <source>Closes the actions so that their dead letters can be sent again. Nothing is sent now.</source>
        <translation>Schließt die Aktionen, sodass ihre Dead Letters erneut gesendet werden können. Jetzt wird nichts gesendet.</translation>
    </message>
    <message>
        <source>Confirmed as sent and left open: %1.</source>
        <translation>Nachweislich gesendet und weiter offen: %1.</translation>
    </message>
    <message>
        <source>Mark as &amp;not sent</source>
        <translation>Als &amp;nicht gesendet markieren</translation>
    </message>
    <message>
        <source>A message is sent again only if it is proven absent or the broker would recognise a duplicate.</source>
        <translation>Eine Nachricht wird nur erneut gesendet, wenn sie nachweislich fehlt oder der Broker ein Duplikat erkennen würde.</translation>
    </message>
    <message>
        <source>Is this the last message that arrived? %1</source>
        <translation>Ist dies die letzte Nachricht, die angekommen ist? %1</translation>
    </message>
    <message>
        <source>Marked as sent, and their dead letters deleted: %1. Marked as not sent, to be sent again: %2.</source>
        <translation>Als gesendet markiert, ihre Dead Letters werden gelöscht: %1. Als nicht gesendet markiert, zum erneuten Senden: %2.</translation>
    </message>
    <message>
        <source>&amp;Mark</source>
        <translation>&amp;Markieren</translation>
    </message>
    <message>
        <source>This holds only if the consumer has processed all that arrived. A wrong answer leaves messages out or delivers them twice.</source>
        <translation>Das gilt nur, wenn der Consumer alles Angekommene verarbeitet hat. Bei einer falschen Antwort fehlen Nachrichten oder werden doppelt zugestellt.</translation>
    </message>
</context>
<context>
    <name>dlo::UnfinishedDialog</name>
    <message>
        <source>Unfinished actions</source>
        <translation>Offene Aktionen</translation>
    </message>
    <message>
        <source>Actions with an unknown outcome</source>
        <translation>Aktionen mit unbekanntem Ergebnis</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a dead letter, and what happened to it</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1  %2: %3</source>
        <comment>time, action, dead letter</comment>
        <translation>%1  %2: %3</translation>
    </message>
    <message>
        <source>Selected: %1 of %2.</source>
        <translation>Ausgewählt: %1 von %2.</translation>
    </message>
    <message>
        <source>&amp;Resolve…</source>
        <translation>&amp;Klären…</translation>
    </message>
    <message>
        <source>&amp;Actions that are incomplete or have an unknown outcome:</source>
        <translation>&amp;Aktionen, die unvollständig sind oder ein unbekanntes Ergebnis haben:</translation>
    </message>
    <message>
        <source>No unfinished actions.</source>
        <translation>Keine offenen Aktionen.</translation>
    </message>
    <message>
        <source>Mark as &amp;sent…</source>
        <translation>Als &amp;gesendet markieren…</translation>
    </message>
    <message>
        <source>Mark as &amp;not sent…</source>
        <translation>Als &amp;nicht gesendet markieren…</translation>
    </message>
    <message>
        <source>Action: %1</source>
        <translation>Aktion: %1</translation>
    </message>
    <message>
        <source>Message: %1</source>
        <translation>Nachricht: %1</translation>
    </message>
    <message>
        <source>Destination: %1</source>
        <translation>Ziel: %1</translation>
    </message>
    <message>
        <source>Started from another connection to this broker: %1</source>
        <translation>Über eine andere Verbindung zu diesem Broker gestartet: %1</translation>
    </message>
    <message>
        <source>(unnamed)</source>
        <translation>(unbenannt)</translation>
    </message>
    <message>
        <source>New transaction ID: %1</source>
        <translation>Neue Transaktions-ID: %1</translation>
    </message>
    <message>
        <source>Status: %1</source>
        <translation>Status: %1</translation>
    </message>
    <message>
        <source>Mark as &amp;started…</source>
        <translation>Als &amp;gestartet markieren…</translation>
    </message>
    <message>
        <source>Mark as &amp;deleted…</source>
        <translation>Als &amp;gelöscht markieren…</translation>
    </message>
    <message>
        <source>Mark as &amp;handled…</source>
        <translation>Als &amp;erledigt markieren…</translation>
    </message>
    <message>
        <source>Mark as &amp;not started…</source>
        <translation>Als &amp;nicht gestartet markieren…</translation>
    </message>
    <message>
        <source>Mark as &amp;not deleted…</source>
        <translation>Als &amp;nicht gelöscht markieren…</translation>
    </message>
    <message>
        <source>The broker accepted the message. Only deleting the original is pending.</source>
        <translation>Der Broker hat die Nachricht angenommen. Nur das Löschen des Originals steht noch aus.</translation>
    </message>
    <message>
        <source>Cannot resolve: %1</source>
        <translation>Klären nicht möglich: %1</translation>
    </message>
    <message>
        <source>Started: %1</source>
        <translation>Gestartet: %1</translation>
    </message>
    <message>
        <source>Redrive ID: %1</source>
        <translation>Redrive-ID: %1</translation>
    </message>
    <message>
        <source>Arrived &amp;up to this one…</source>
        <translation>&amp;Bis hier angekommen…</translation>
    </message>
    <message>
        <source>These messages were not sent in one order.</source>
        <translation>Diese Nachrichten wurden nicht in fester Reihenfolge gesendet.</translation>
    </message>
    <message>
        <source>Mark each one as sent or not sent.</source>
        <translation>Markieren Sie jede einzeln als gesendet oder nicht gesendet.</translation>
    </message>
</context>
<context>
    <name>dlo::UnlockDialog</name>
    <message numerus="yes">
        <source>&amp;Unlock for %Ln minute(s)</source>
        <translation>
            <numerusform>Für %Ln Minute &amp;entsperren</numerusform>
            <numerusform>Für %Ln Minuten &amp;entsperren</numerusform>
        </translation>
    </message>
    <message>
        <source>Unlock connection</source>
        <translation>Verbindung entsperren</translation>
    </message>
    <message numerus="yes">
        <source>%1 (%2) is read-only to prevent accidental changes. To unlock it for %Ln minute(s), enter its name.</source>
        <translation>
            <numerusform>%1 (%2) ist zum Schutz vor versehentlichen Änderungen schreibgeschützt. Geben Sie den Namen ein, um die Verbindung für %Ln Minute zu entsperren.</numerusform>
            <numerusform>%1 (%2) ist zum Schutz vor versehentlichen Änderungen schreibgeschützt. Geben Sie den Namen ein, um die Verbindung für %Ln Minuten zu entsperren.</numerusform>
        </translation>
    </message>
    <message>
        <source>Connection name</source>
        <translation>Verbindungsname</translation>
    </message>
    <message numerus="yes">
        <source>%1 may lead to the same broker as the protected connection %2. To unlock it for %Ln minute(s), enter that connection&apos;s name.</source>
        <translation>
            <numerusform>%1 führt möglicherweise zum selben Broker wie die geschützte Verbindung %2. Geben Sie deren Namen ein, um für %Ln Minute zu entsperren.</numerusform>
            <numerusform>%1 führt möglicherweise zum selben Broker wie die geschützte Verbindung %2. Geben Sie deren Namen ein, um für %Ln Minuten zu entsperren.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::UntimedOffer</name>
    <message numerus="yes">
        <source>No matches in this time range: %Ln message(s) have no failure time.</source>
        <translation>
            <numerusform>Keine Treffer in diesem Zeitraum: %Ln Nachricht hat keinen Fehlerzeitpunkt.</numerusform>
            <numerusform>Keine Treffer in diesem Zeitraum: %Ln Nachrichten haben keinen Fehlerzeitpunkt.</numerusform>
        </translation>
    </message>
    <message>
        <source>The DLQ grew by %L1 in this range. Unless others arrived later, they are at the end of the queue.</source>
        <translation>Die DLQ ist in diesem Zeitraum um %L1 gewachsen. Falls später keine weiteren ankamen, stehen sie am Ende der Queue.</translation>
    </message>
    <message numerus="yes">
        <source>Show the last %Ln in queue order</source>
        <translation>
            <numerusform>Die letzte %Ln der Queue anzeigen</numerusform>
            <numerusform>Die letzten %Ln der Queue anzeigen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>dlo::UnwatchedNotice</name>
    <message>
        <source>Connect</source>
        <translation>Verbinden</translation>
    </message>
    <message numerus="yes">
        <source>%Ln alert rule(s) not being evaluated. Not connected: %1.</source>
        <translation>
            <numerusform>%Ln Alarmregel wird nicht ausgewertet. Nicht verbunden: %1.</numerusform>
            <numerusform>%Ln Alarmregeln werden nicht ausgewertet. Nicht verbunden: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>These alert rules cannot fire: %1. Open the alert rules to see why.</source>
        <translation>Diese Alarmregeln können nicht auslösen: %1. Öffnen Sie die Alarmregeln, um den Grund zu sehen.</translation>
    </message>
</context>
<context>
    <name>dlo::UpdatedLabel</name>
    <message>
        <source>Last updated</source>
        <translation>Zuletzt aktualisiert</translation>
    </message>
    <message>
        <source>Not loaded yet</source>
        <translation>Noch nicht geladen</translation>
    </message>
    <message>
        <source>Updated %1</source>
        <translation>Aktualisiert %1</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Wird geladen…</translation>
    </message>
</context>
<context>
    <name>dlo::VerdictBanner</name>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Details of the result</source>
        <translation>Details zum Ergebnis</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Ausblenden</translation>
    </message>
</context>
<context>
    <name>dlo::VerdictController</name>
    <message>
        <source>&amp;Send again…</source>
        <translation>Erne&amp;ut senden…</translation>
    </message>
    <message>
        <source>Sho&amp;w message</source>
        <translation>Nachricht an&amp;zeigen</translation>
    </message>
    <message>
        <source>Show in trash</source>
        <translation>Im Papierkorb anzeigen</translation>
    </message>
    <message>
        <source>Previous message (%1): %2</source>
        <comment>which dead letter, and what happened to it</comment>
        <translation>Vorherige Nachricht (%1): %2</translation>
    </message>
    <message>
        <source>Another message (%1): %2</source>
        <comment>which dead letter, and what happened to it</comment>
        <translation>Andere Nachricht (%1): %2</translation>
    </message>
</context>
<context>
    <name>dlo::WebhookFields</name>
    <message>
        <source>Call a &amp;webhook</source>
        <translation>&amp;Webhook aufrufen</translation>
    </message>
    <message>
        <source>Send test</source>
        <translation>Test senden</translation>
    </message>
    <message>
        <source>Webhook format</source>
        <translation>Webhook-Format</translation>
    </message>
    <message>
        <source>Send a test alert to this webhook and show the response</source>
        <translation>Einen Testalarm an diesen Webhook senden und die Antwort anzeigen</translation>
    </message>
    <message>
        <source>&amp;URL</source>
        <translation>UR&amp;L</translation>
    </message>
    <message>
        <source>Rout&amp;ing key</source>
        <translation>Rout&amp;ing-Key</translation>
    </message>
    <message>
        <source>Author&amp;ization</source>
        <translation>Author&amp;ization</translation>
    </message>
    <message>
        <source>%1 (saved in alerts.json)</source>
        <comment>host</comment>
        <translation>%1 (in alerts.json gespeichert)</translation>
    </message>
    <message>
        <source>%1 (saved in the keychain)</source>
        <comment>host</comment>
        <translation>%1 (im Schlüsselbund gespeichert)</translation>
    </message>
    <message>
        <source>To change it, also enter the URL again</source>
        <translation>Zum Ändern auch die URL neu eingeben</translation>
    </message>
    <message>
        <source>Integration key (32 characters)</source>
        <translation>Integration-Key (32 Zeichen)</translation>
    </message>
    <message>
        <source>Optional, for example Bearer abc123</source>
        <translation>Optional, zum Beispiel Bearer abc123</translation>
    </message>
</context>
<context>
    <name>dlo::WindowActions</name>
    <message>
        <source>&amp;New connection…</source>
        <translation>&amp;Neue Verbindung…</translation>
    </message>
    <message>
        <source>&amp;Edit connection…</source>
        <translation>Verbindung b&amp;earbeiten…</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>&amp;Verbinden</translation>
    </message>
    <message>
        <source>Open the selected connection</source>
        <translation>Ausgewählte Verbindung öffnen</translation>
    </message>
    <message>
        <source>&amp;Disconnect</source>
        <translation>&amp;Trennen</translation>
    </message>
    <message>
        <source>Close the selected connection</source>
        <translation>Ausgewählte Verbindung trennen</translation>
    </message>
    <message>
        <source>&amp;Start page</source>
        <translation>S&amp;tartseite</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation>&amp;Aktualisieren</translation>
    </message>
    <message>
        <source>Allow sending and deleting on this connection for 15 minutes</source>
        <translation>Senden und Löschen über diese Verbindung für 15 Minuten erlauben</translation>
    </message>
    <message>
        <source>&amp;Lock</source>
        <translation>&amp;Sperren</translation>
    </message>
    <message>
        <source>&amp;About Dead Letter Office</source>
        <translation>Ü&amp;ber Dead Letter Office</translation>
    </message>
    <message>
        <source>Version, licence and libraries</source>
        <translation>Version, Lizenz und Bibliotheken</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>what an action does, and its keys</comment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Decryption &amp;keys…</source>
        <translation>Sch&amp;lüssel…</translation>
    </message>
    <message>
        <source>&amp;Drafts…</source>
        <translation>Ent&amp;würfe…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xportieren…</translation>
    </message>
    <message>
        <source>Ru&amp;ns…</source>
        <translation>Lä&amp;ufe…</translation>
    </message>
    <message>
        <source>&amp;Open plan…</source>
        <translation>&amp;Plan öffnen…</translation>
    </message>
    <message>
        <source>Alert r&amp;ules…</source>
        <translation>Alarm&amp;regeln…</translation>
    </message>
    <message>
        <source>New &amp;alert for this queue…</source>
        <translation>&amp;Neuer Alarm für diese Queue…</translation>
    </message>
    <message>
        <source>Redrive &amp;policy…</source>
        <translation>Redrive-Ri&amp;chtlinie…</translation>
    </message>
    <message>
        <source>Add a connection to a broker</source>
        <translation>Verbindung zu einem Broker hinzufügen</translation>
    </message>
    <message>
        <source>Edit the selected connection</source>
        <translation>Ausgewählte Verbindung bearbeiten</translation>
    </message>
    <message>
        <source>Re&amp;move connection…</source>
        <translation>Verbindung ent&amp;fernen…</translation>
    </message>
    <message>
        <source>Remove the selected connection; nothing changes on the broker</source>
        <translation>Ausgewählte Verbindung entfernen; auf dem Broker ändert sich nichts</translation>
    </message>
    <message>
        <source>Manage the keys that decrypt payloads</source>
        <translation>Schlüssel zum Entschlüsseln von Payloads verwalten</translation>
    </message>
    <message>
        <source>Show unsent payload edits</source>
        <translation>Nicht gesendete Payload-Änderungen anzeigen</translation>
    </message>
    <message>
        <source>Copy as &amp;JSONL</source>
        <translation>Als &amp;JSONL kopieren</translation>
    </message>
    <message>
        <source>Copy the selected messages, or all shown, with their metadata</source>
        <translation>Ausgewählte oder alle angezeigten Nachrichten mit Metadaten kopieren</translation>
    </message>
    <message>
        <source>Copy as C&amp;SV</source>
        <translation>Als C&amp;SV kopieren</translation>
    </message>
    <message>
        <source>Copy the selected messages, or all shown, as spreadsheet rows</source>
        <translation>Ausgewählte oder alle angezeigten Nachrichten als Tabellenzeilen kopieren</translation>
    </message>
    <message>
        <source>Export the selected messages, or all shown, to a file</source>
        <translation>Ausgewählte oder alle angezeigten Nachrichten in eine Datei exportieren</translation>
    </message>
    <message>
        <source>&amp;Practice mode</source>
        <translation>Übungs&amp;modus</translation>
    </message>
    <message>
        <source>Try every feature on a simulated broker</source>
        <translation>Alle Funktionen mit einem simulierten Broker ausprobieren</translation>
    </message>
    <message>
        <source>Show the start page</source>
        <translation>Startseite anzeigen</translation>
    </message>
    <message>
        <source>Quit Dead Letter Office</source>
        <translation>Dead Letter Office beenden</translation>
    </message>
    <message>
        <source>Reload queues, consumer groups and messages</source>
        <translation>Queues, Consumer-Gruppen und Nachrichten neu laden</translation>
    </message>
    <message>
        <source>Aut&amp;o-refresh</source>
        <translation>Auto&amp;matisch aktualisieren</translation>
    </message>
    <message>
        <source>Keep this connection&apos;s list up to date; a broker that audits reads logs each refresh</source>
        <translation>Liste dieser Verbindung aktuell halten; ein Broker mit Lese-Audit protokolliert jede Aktualisierung</translation>
    </message>
    <message>
        <source>Show pro&amp;gress</source>
        <translation>Fortschritt an&amp;zeigen</translation>
    </message>
    <message>
        <source>Show the progress of this connection&apos;s run and server-side redrives</source>
        <translation>Fortschritt des Laufs und der serverseitigen Redrives dieser Verbindung anzeigen</translation>
    </message>
    <message>
        <source>List all runs and resume interrupted ones</source>
        <translation>Alle Läufe anzeigen und unterbrochene fortsetzen</translation>
    </message>
    <message>
        <source>Browse deleted, republished and replayed messages, republish them or empty the trash</source>
        <translation>Gelöschte und erneut gesendete Nachrichten durchsuchen, neu veröffentlichen oder den Papierkorb leeren</translation>
    </message>
    <message>
        <source>Purge DL&amp;Q…</source>
        <translation>DL&amp;Q leeren…</translation>
    </message>
    <message>
        <source>Delete all dead letters of a queue or consumer group on the broker</source>
        <translation>Alle Dead Letters einer Queue oder Consumer-Gruppe auf dem Broker löschen</translation>
    </message>
    <message>
        <source>Start ser&amp;ver-side redrive…</source>
        <translation>Serverseiti&amp;gen Redrive starten…</translation>
    </message>
    <message>
        <source>Have the broker redrive a whole DLQ, and track its progress</source>
        <translation>Redrive einer ganzen DLQ durch den Broker starten und verfolgen</translation>
    </message>
    <message>
        <source>Set a queue&apos;s DLQ and maximum receive count</source>
        <translation>DLQ und maximale Empfangsanzahl einer Queue festlegen</translation>
    </message>
    <message>
        <source>Open a saved plan for this connection</source>
        <translation>Gespeicherten Plan für diese Verbindung öffnen</translation>
    </message>
    <message>
        <source>&amp;Import messages…</source>
        <translation>Nachrichten &amp;importieren…</translation>
    </message>
    <message>
        <source>Publish messages from a file to this connection&apos;s queues</source>
        <translation>Nachrichten aus einer Datei in Queues dieser Verbindung veröffentlichen</translation>
    </message>
    <message>
        <source>Unloc&amp;k…</source>
        <translation>&amp;Entsperren…</translation>
    </message>
    <message>
        <source>Make this connection read-only again</source>
        <translation>Schreibschutz dieser Verbindung wieder einschalten</translation>
    </message>
    <message>
        <source>Set alert conditions and notifications</source>
        <translation>Alarmbedingungen und Benachrichtigungen festlegen</translation>
    </message>
    <message>
        <source>Create an alert rule for the selected queue or consumer group</source>
        <translation>Alarmregel für die ausgewählte Queue oder Consumer-Gruppe erstellen</translation>
    </message>
    <message>
        <source>Show all connections and the most urgent problems in a separate window</source>
        <translation>Alle Verbindungen und die dringendsten Probleme in einem eigenen Fenster anzeigen</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>Ver&amp;größern</translation>
    </message>
    <message>
        <source>Increase the text size</source>
        <translation>Schrift vergrößern</translation>
    </message>
    <message>
        <source>Zoom ou&amp;t</source>
        <translation>Ver&amp;kleinern</translation>
    </message>
    <message>
        <source>Decrease the text size</source>
        <translation>Schrift verkleinern</translation>
    </message>
    <message>
        <source>Reset &amp;zoom</source>
        <translation>&amp;Zoom zurücksetzen</translation>
    </message>
    <message>
        <source>Restore the default text size</source>
        <translation>Standardschriftgröße wiederherstellen</translation>
    </message>
    <message>
        <source>&amp;Reset layout</source>
        <translation>&amp;Layout zurücksetzen</translation>
    </message>
    <message>
        <source>Restore the default panes and columns</source>
        <translation>Bereiche und Spalten auf den Standard zurücksetzen</translation>
    </message>
    <message>
        <source>%1
Unavailable: %2</source>
        <translation>%1
Nicht verfügbar: %2</translation>
    </message>
    <message>
        <source>Prefere&amp;nces…</source>
        <translation>Einste&amp;llungen…</translation>
    </message>
    <message>
        <source>Set the theme, language, time zone, payload cache, trash retention and autostart</source>
        <translation>Farbschema, Sprache, Zeitzone, Payload-Cache, Aufbewahrung und Autostart einstellen</translation>
    </message>
    <message>
        <source>&amp;Find</source>
        <translation>&amp;Suchen</translation>
    </message>
    <message>
        <source>Filter the messages, or find text in the payload editor</source>
        <translation>Die Nachrichten filtern oder Text im Payload-Editor suchen</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>&amp;Handbuch</translation>
    </message>
    <message>
        <source>Read and search the manual, with all keyboard shortcuts</source>
        <translation>Das Handbuch (englisch) mit allen Tastenkürzeln lesen und durchsuchen</translation>
    </message>
    <message>
        <source>&amp;Command palette…</source>
        <translation>Befehls&amp;palette…</translation>
    </message>
    <message>
        <source>Find and run any command</source>
        <translation>Einen beliebigen Befehl suchen und ausführen</translation>
    </message>
    <message>
        <source>Unavailable at the moment.</source>
        <translation>Zurzeit nicht verfügbar.</translation>
    </message>
    <message>
        <source>Mark a&amp;s DLQ…</source>
        <translation>Als DLQ &amp;markieren…</translation>
    </message>
    <message>
        <source>Treat the selected queue as a DLQ and set its default destination</source>
        <translation>Die ausgewählte Queue als DLQ behandeln und ihr Standardziel festlegen</translation>
    </message>
    <message>
        <source>Remove the selected queue&apos;s DLQ mark and default destination</source>
        <translation>DLQ-Markierung und Standardziel der ausgewählten Queue entfernen</translation>
    </message>
    <message>
        <source>&amp;Add queue…</source>
        <translation>Queue &amp;hinzufügen…</translation>
    </message>
    <message>
        <source>Add a queue to a connection that cannot list its queues</source>
        <translation>Eine Queue zu einer Verbindung hinzufügen, die keine Queues auflisten kann</translation>
    </message>
    <message>
        <source>Remo&amp;ve added queue</source>
        <translation>Hin&amp;zugefügte Queue entfernen</translation>
    </message>
    <message>
        <source>Remove the selected queue from this connection; nothing changes on the broker</source>
        <translation>Die ausgewählte Queue aus dieser Verbindung entfernen; auf dem Broker ändert sich nichts</translation>
    </message>
    <message>
        <source>Reopen &amp;messages…</source>
        <translation>Nachrichten wie&amp;der öffnen…</translation>
    </message>
    <message>
        <source>Make the selected redriven or discarded messages open again</source>
        <translation>Die ausgewählten zurückgeführten oder verworfenen Nachrichten wieder öffnen</translation>
    </message>
    <message>
        <source>&amp;Trash…</source>
        <translation>&amp;Papierkorb…</translation>
    </message>
    <message>
        <source>Find &amp;queue</source>
        <translation>&amp;Queue suchen</translation>
    </message>
    <message>
        <source>R&amp;emove mark</source>
        <translation>Markierung ent&amp;fernen</translation>
    </message>
    <message>
        <source>Retr&amp;y time…</source>
        <translation>&amp;Wiederholungszeit…</translation>
    </message>
    <message>
        <source>Set how long the selected queue&apos;s consumers can take to give up on a message</source>
        <translation>Festlegen, wie lange die Consumer der ausgewählten Queue brauchen können, bis sie eine Nachricht aufgeben</translation>
    </message>
    <message>
        <source>Copy &amp;link</source>
        <translation>&amp;Link kopieren</translation>
    </message>
    <message>
        <source>Copy a link to the selected message, or else to this list and its filter</source>
        <translation>Einen Link zur ausgewählten Nachricht kopieren, sonst zu dieser Liste und ihrem Filter</translation>
    </message>
    <message>
        <source>Copy lin&amp;k to failure cause</source>
        <translation>Link zur Fe&amp;hlerursache kopieren</translation>
    </message>
    <message>
        <source>Copy a link that shows a colleague the messages with this failure cause</source>
        <translation>Einen Link kopieren, der anderen die Nachrichten mit dieser Fehlerursache zeigt</translation>
    </message>
    <message>
        <source>Copy for t&amp;icket</source>
        <translation>Für T&amp;icket kopieren</translation>
    </message>
    <message>
        <source>Copy the failure cause, counts, a masked sample and the actions taken as Markdown</source>
        <translation>Fehlerursache, Anzahl, ein maskiertes Beispiel und die ausgeführten Aktionen als Markdown kopieren</translation>
    </message>
    <message>
        <source>Save i&amp;ncident file…</source>
        <translation>Vorfallsdatei &amp;speichern…</translation>
    </message>
    <message>
        <source>Save masked messages with their notes, fixes and runs for a colleague</source>
        <translation>Maskierte Nachrichten mit ihren Notizen, Korrekturen und Läufen für das Team speichern</translation>
    </message>
    <message>
        <source>States and time ran&amp;ge</source>
        <translation>S&amp;tatus und Zeitraum</translation>
    </message>
    <message>
        <source>Choose the states and the time range to read from the broker</source>
        <translation>Status und Zeitraum wählen, die vom Broker gelesen werden</translation>
    </message>
    <message>
        <source>Find a queue or consumer group in all connections</source>
        <translation>Eine Queue oder Consumer-Gruppe in allen Verbindungen suchen</translation>
    </message>
    <message>
        <source>&amp;Overview in a separate window</source>
        <translation>Über&amp;sicht in eigenem Fenster</translation>
    </message>
</context>
<context>
    <name>dlo::WindowLayout</name>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Failure causes</source>
        <translation>Fehlerursachen</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Consumer groups</source>
        <translation>Consumer-Gruppen</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>DLQ depth</source>
        <translation>DLQ-Tiefe</translation>
    </message>
    <message>
        <source>Activity</source>
        <translation>Aktivität</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>Show or hide the “%1” pane</source>
        <translation>Bereich „%1“ ein- oder ausblenden</translation>
    </message>
    <message>
        <source>Alerts (%L1)</source>
        <translation>Alarme (%L1)</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>Übersicht</translation>
    </message>
</context>
<context>
    <name>dlo::WindowNotice</name>
    <message numerus="yes">
        <source>%Ln action(s) are incomplete or have an unknown outcome.</source>
        <translation>
            <numerusform>%Ln Aktion ist unvollständig oder hat ein unbekanntes Ergebnis.</numerusform>
            <numerusform>%Ln Aktionen sind unvollständig oder haben ein unbekanntes Ergebnis.</numerusform>
        </translation>
    </message>
    <message>
        <source>Resolve unfinished actions before you send anything again.</source>
        <translation>Klären Sie offene Aktionen, bevor Sie erneut senden.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln run(s) were interrupted.</source>
        <translation>
            <numerusform>%Ln Lauf wurde unterbrochen.</numerusform>
            <numerusform>%Ln Läufe wurden unterbrochen.</numerusform>
        </translation>
    </message>
    <message>
        <source>You can resume under “Runs”.</source>
        <translation>Fortsetzen ist unter „Läufe“ möglich.</translation>
    </message>
</context>
<context>
    <name>fidelity</name>
    <message>
        <source>payload</source>
        <translation>Payload</translation>
    </message>
    <message>
        <source>headers</source>
        <translation>Header</translation>
    </message>
    <message>
        <source>Lost: %1.</source>
        <comment>what of a message is lost</comment>
        <translation>Geht verloren: %1.</translation>
    </message>
    <message>
        <source>Changed: %1.</source>
        <comment>what of a message is changed</comment>
        <translation>Geändert: %1.</translation>
    </message>
    <message>
        <source>New: %1.</source>
        <comment>what of a message is new</comment>
        <translation>Neu: %1.</translation>
    </message>
    <message>
        <source>Payload</source>
        <translation>Payload</translation>
    </message>
    <message>
        <source>Headers</source>
        <translation>Header</translation>
    </message>
    <message>
        <source>new</source>
        <translation>neu</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>geht verloren</translation>
    </message>
    <message>
        <source>changed</source>
        <translation>geändert</translation>
    </message>
    <message>
        <source>transaction ID</source>
        <translation>Transaktions-ID</translation>
    </message>
    <message>
        <source>message ID</source>
        <translation>Nachrichten-ID</translation>
    </message>
    <message>
        <source>timestamp</source>
        <translation>Zeitstempel</translation>
    </message>
    <message>
        <source>position</source>
        <translation>Position</translation>
    </message>
    <message>
        <source>retry count</source>
        <translation>Wiederholungen</translation>
    </message>
    <message>
        <source>trace ID</source>
        <translation>Trace-ID</translation>
    </message>
    <message>
        <source>producer</source>
        <translation>Producer</translation>
    </message>
    <message>
        <source>Unknown: %1.</source>
        <comment>what of a message may differ</comment>
        <translation>Unbekannt: %1.</translation>
    </message>
    <message>
        <source>Transaction ID</source>
        <translation>Transaktions-ID</translation>
    </message>
    <message>
        <source>Message ID</source>
        <translation>Nachrichten-ID</translation>
    </message>
    <message>
        <source>Timestamp</source>
        <translation>Zeitstempel</translation>
    </message>
    <message>
        <source>Position</source>
        <translation>Position</translation>
    </message>
    <message>
        <source>Retry count</source>
        <translation>Wiederholungen</translation>
    </message>
    <message>
        <source>Trace ID</source>
        <translation>Trace-ID</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>Producer</translation>
    </message>
    <message>
        <source>unchanged</source>
        <translation>unverändert</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>This broker&apos;s behaviour is unknown.</source>
        <translation>Das Verhalten dieses Brokers ist unbekannt.</translation>
    </message>
    <message>
        <source>Assigned by the broker.</source>
        <translation>Wird vom Broker vergeben.</translation>
    </message>
    <message>
        <source>Derived by the broker from the dead letter&apos;s ID. Repeating the action creates no duplicate while the broker remembers it.</source>
        <translation>Wird vom Broker aus der ID des Dead Letters abgeleitet. Solange er sie kennt, erzeugt eine Wiederholung kein Duplikat.</translation>
    </message>
    <message>
        <source>FIFO queues get a new deduplication ID, because the old one might cause the message to be dropped as a duplicate. Standard queues have none.</source>
        <translation>FIFO-Queues erhalten eine neue Deduplizierungs-ID, da die Nachricht mit der alten als Duplikat verworfen werden könnte. Standard-Queues haben keine.</translation>
    </message>
    <message>
        <source>Derived from the dead letter and the content sent. The broker would treat the original ID as a duplicate.</source>
        <translation>Wird aus dem Dead Letter und dem gesendeten Inhalt abgeleitet. Die ursprüngliche ID würde der Broker als Duplikat behandeln.</translation>
    </message>
    <message>
        <source>Appended at the end. In an ordered queue, newer messages stay ahead of it.</source>
        <translation>Wird am Ende angehängt. In einer geordneten Queue bleiben neuere Nachrichten davor.</translation>
    </message>
    <message>
        <source>Reset to zero.</source>
        <translation>Wird auf null zurückgesetzt.</translation>
    </message>
    <message>
        <source>This broker counts retries per partition and consumer group, and dead-lettering does not reset the count. The copy may return to the DLQ on its first failure.</source>
        <translation>Dieser Broker zählt Wiederholungen je Partition und Consumer-Gruppe; ein Dead Letter setzt den Zähler nicht zurück. Die Kopie kann schon beim ersten Fehler wieder in der DLQ landen.</translation>
    </message>
    <message>
        <source>Not copied.</source>
        <translation>Wird nicht übernommen.</translation>
    </message>
    <message>
        <source>The broker sets it to this connection&apos;s user or leaves it empty.</source>
        <translation>Der Broker trägt den Benutzer dieser Verbindung ein oder lässt das Feld leer.</translation>
    </message>
    <message>
        <source>Not reported. If there is one, it is not copied.</source>
        <translation>Nicht gemeldet. Ein vorhandener Wert wird nicht übernommen.</translation>
    </message>
    <message>
        <source>Identical, byte for byte.</source>
        <translation>Byte für Byte identisch.</translation>
    </message>
    <message>
        <source>Edited.</source>
        <translation>Bearbeitet.</translation>
    </message>
    <message>
        <source>This broker rewrites JSON when storing it, which can change values: numbers beyond 64 bits or 17 digits are rounded, and only the last of duplicate keys is kept. Key order, whitespace and number formatting also change.</source>
        <translation>Dieser Broker schreibt JSON beim Speichern um, wobei sich Werte ändern können: Zahlen über 64 Bit oder 17 Stellen werden gerundet, von doppelten Schlüsseln bleibt nur der letzte. Auch Schlüsselreihenfolge, Leerraum und Zahlenformat ändern sich.</translation>
    </message>
    <message>
        <source>Headers with names reserved by the broker are omitted.</source>
        <translation>Header mit vom Broker reservierten Namen werden weggelassen.</translation>
    </message>
    <message>
        <source>The original message is sent without the failure record around it.</source>
        <translation>Die ursprüngliche Nachricht wird ohne den umgebenden Fehlerbericht gesendet.</translation>
    </message>
    <message>
        <source>Error and retry headers are omitted.</source>
        <translation>Fehler- und Retry-Header werden weggelassen.</translation>
    </message>
    <message>
        <source>A redrive ID is sent in a header, to recognise the message if it fails again.</source>
        <translation>Eine Redrive-ID wird in einem Header gesendet, um die Nachricht bei erneutem Fehlschlag wiederzuerkennen.</translation>
    </message>
    <message>
        <source>Redrive headers are added. The effects list any that are moved or removed.</source>
        <translation>Redrive-Header werden hinzugefügt. Verschobene oder entfernte Header stehen bei den Auswirkungen.</translation>
    </message>
    <message>
        <source>This broker reprints JSON instead of returning the stored bytes. Long numbers may be rounded, only the last of duplicate keys is kept, and key order and whitespace change.</source>
        <translation>Dieser Broker schreibt JSON neu, statt die gespeicherten Bytes zu liefern. Lange Zahlen können gerundet werden, von doppelten Schlüsseln bleibt nur der letzte, und Schlüsselreihenfolge und Leerraum ändern sich.</translation>
    </message>
    <message>
        <source>Numbers keep their exact values. Key order and whitespace may change, and only the last of duplicate keys is kept.</source>
        <translation>Zahlen behalten ihre exakten Werte. Schlüsselreihenfolge und Leerraum können sich ändern, und von doppelten Schlüsseln bleibt nur der letzte.</translation>
    </message>
    <message>
        <source>exchange</source>
        <translation>Exchange</translation>
    </message>
    <message>
        <source>routing key</source>
        <translation>Routing-Key</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>Exchange</source>
        <translation>Exchange</translation>
    </message>
    <message>
        <source>Routing key</source>
        <translation>Routing-Key</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>Partition</translation>
    </message>
    <message>
        <source>The copy takes another route, and records the original one in its headers.</source>
        <translation>Die Kopie nimmt einen anderen Weg und vermerkt den ursprünglichen in ihren Headern.</translation>
    </message>
    <message>
        <source>The dead letter does not record the original.</source>
        <translation>Der Dead Letter enthält den ursprünglichen Wert nicht.</translation>
    </message>
    <message>
        <source>Chosen by you or by the message key.</source>
        <translation>Von Ihnen oder durch den Nachrichtenschlüssel gewählt.</translation>
    </message>
    <message>
        <source>The retry count in the payload is reset.</source>
        <translation>Der Wiederholungszähler in der Payload wird zurückgesetzt.</translation>
    </message>
    <message>
        <source>The framework&apos;s own count stays in the message.</source>
        <translation>Der Zähler des Frameworks bleibt in der Nachricht.</translation>
    </message>
    <message>
        <source>deduplication ID (FIFO)</source>
        <translation>Deduplizierungs-ID (FIFO)</translation>
    </message>
    <message>
        <source>Set when the broker receives the message. Any delay or retention period restarts.</source>
        <translation>Wird beim Eingang im Broker gesetzt. Eine Verzögerung oder Aufbewahrungsfrist beginnt neu.</translation>
    </message>
</context>
<context>
    <name>payloadtext</name>
    <message>
        <source>[Not shown: further changes, up to byte %1]</source>
        <translation>[Nicht angezeigt: weitere Änderungen, bis Byte %1]</translation>
    </message>
</context>
<context>
    <name>sentences</name>
    <message>
        <source>%1 to %2</source>
        <comment>two times</comment>
        <translation>%1 bis %2</translation>
    </message>
</context>
</TS>
