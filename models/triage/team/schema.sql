-- SPDX-FileCopyrightText: The Dead Letter Office authors
-- SPDX-License-Identifier: GPL-3.0-or-later
--
-- A team's database, version 1. The first member runs this as the role that owns the database.
CREATE SCHEMA dlo;

-- After restoring a backup, give it a new id, so that every member reads all events again.
CREATE TABLE dlo.team (id uuid NOT NULL DEFAULT gen_random_uuid(), version integer NOT NULL);
INSERT INTO dlo.team (version) VALUES (1);

-- What was decided and done. The latest event of a kind and key is its current state. body is JSON.
CREATE TABLE dlo.events (
    seq bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    at timestamptz NOT NULL DEFAULT now(),
    who text NOT NULL DEFAULT session_user,
    member text NOT NULL,
    computer text NOT NULL,
    kind text NOT NULL,
    broker text NOT NULL,
    key text NOT NULL,
    body text NOT NULL);
CREATE INDEX ON dlo.events (seq) WHERE kind = 'record';
CREATE INDEX ON dlo.events (key) WHERE kind = 'takeover';

CREATE FUNCTION dlo.refuse_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    RAISE EXCEPTION 'Events can only be added.';
END $$;
CREATE TRIGGER only_added BEFORE UPDATE OR DELETE OR TRUNCATE ON dlo.events EXECUTE FUNCTION dlo.refuse_change();

-- One for each data folder. Its outbox has arrived up to "received".
CREATE TABLE dlo.members (member text PRIMARY KEY, received bigint NOT NULL);

-- The running programs, with their runs.
CREATE TABLE dlo.processes (
    process text PRIMARY KEY,
    member text NOT NULL,
    who text NOT NULL DEFAULT session_user,
    computer text NOT NULL,
    seen timestamptz NOT NULL,
    runs text NOT NULL);

-- An empty message stands for the whole queue. Without a process, the holder is an unfinished action.
CREATE TABLE dlo.claims (
    queue text NOT NULL,
    message text NOT NULL,
    broker text NOT NULL,
    holder text NOT NULL,
    member text NOT NULL,
    process text NOT NULL,
    who text NOT NULL DEFAULT session_user,
    computer text NOT NULL,
    PRIMARY KEY (queue, message, holder));
CREATE INDEX ON dlo.claims (holder);

-- Adds the events of a member's outbox, each once. An unfinished action keeps its message claimed, until it is taken over.
CREATE FUNCTION dlo.receive(me text, here text, events jsonb) RETURNS void LANGUAGE sql AS $$
    WITH fresh AS MATERIALIZED (
        SELECT * FROM jsonb_to_recordset(events)
            AS e (seq bigint, kind text, broker text, key text, body text, queue text, message text)
        WHERE seq > coalesce((SELECT received FROM dlo.members WHERE member = me), 0)),
    added AS (
        INSERT INTO dlo.events (member, computer, kind, broker, key, body)
        SELECT me, here, kind, broker, key, body FROM fresh),
    finished AS (
        DELETE FROM dlo.claims WHERE holder IN (SELECT key FROM fresh WHERE kind = 'action' AND queue IS NULL)),
    unfinished AS (
        INSERT INTO dlo.claims (queue, message, broker, holder, member, process, computer)
        SELECT queue, message, broker, key, me, '', here FROM fresh
        WHERE queue IS NOT NULL AND key NOT IN (SELECT key FROM dlo.events WHERE kind = 'takeover') ON CONFLICT DO NOTHING)
    INSERT INTO dlo.members SELECT me, max(seq) FROM fresh HAVING count(*) > 0
    ON CONFLICT (member) DO UPDATE SET received = excluded.received;
$$;

-- Claims all keys of a request, or returns the colleagues' claims that are in the way.
CREATE FUNCTION dlo.claim(me text, program text, here text, request jsonb) RETURNS jsonb LANGUAGE plpgsql AS $$
DECLARE
    conflicts jsonb;
BEGIN
    WITH wanted AS MATERIALIZED (
        SELECT key->>0 AS queue, key->>1 AS message, place - 1 AS place
        FROM jsonb_array_elements(request->'keys') WITH ORDINALITY AS keys (key, place)),
    foreign_claims AS MATERIALIZED (
        SELECT c.*, coalesce(p.seen < clock_timestamp() - interval '30 seconds', true) AS unfinished
        FROM dlo.claims c LEFT JOIN dlo.processes p USING (process)
        WHERE c.member <> me AND c.queue IN (SELECT queue FROM wanted) AND NOT request->'otherBrokers' ? c.broker),
    met AS MATERIALIZED (
        SELECT c.*, w.place FROM foreign_claims c JOIN wanted w USING (queue, message)
        UNION ALL SELECT c.*, w.place FROM foreign_claims c JOIN wanted w USING (queue) WHERE c.message = ''
        UNION ALL SELECT c.*, w.place FROM foreign_claims c JOIN wanted w USING (queue) WHERE w.message = ''),
    blocking AS MATERIALIZED (
        SELECT * FROM met WHERE NOT (unfinished AND request->'takesOverAt' ? broker)),
    taken AS (
        DELETE FROM dlo.claims c USING met m
        WHERE (c.queue, c.message, c.holder) = (m.queue, m.message, m.holder) AND NOT EXISTS (SELECT FROM blocking)
        RETURNING c.*),
    noted AS (
        INSERT INTO dlo.events (member, computer, kind, broker, key, body)
        SELECT me, here, 'takeover', broker, holder,
               jsonb_build_object('from', who, 'computer', computer, 'queue', queue, 'message', message) FROM taken),
    claimed AS (
        INSERT INTO dlo.claims (queue, message, broker, holder, member, process, computer)
        SELECT queue, message, request->>'broker', request->>'holder', me, program, here FROM wanted
        WHERE request->>'holder' <> '' AND NOT EXISTS (SELECT FROM blocking) ON CONFLICT DO NOTHING)
    SELECT jsonb_agg(each_colleague) INTO conflicts FROM (
        SELECT broker, who, computer, unfinished, array_agg(DISTINCT place) AS places FROM blocking
        GROUP BY broker, who, computer, unfinished ORDER BY unfinished) AS each_colleague;
    RETURN conflicts;
END $$;

-- All that a program asks and tells, in one round trip.
CREATE FUNCTION dlo.exchange(request jsonb) RETURNS jsonb LANGUAGE plpgsql AS $$
DECLARE
    page CONSTANT integer := 2000;
    me CONSTANT text := request->>'member';
    program CONSTANT text := request->>'process';
    here CONSTANT text := request->>'computer';
    known CONSTANT bigint := request->>'cursor';
    team CONSTANT text := (SELECT id FROM dlo.team);
    received_before bigint;
    has_records boolean := request ? 'records';
    conflicts jsonb;
BEGIN
    IF team <> request->>'team' OR known > (SELECT coalesce(max(seq), 0) FROM dlo.events) THEN
        RETURN jsonb_build_object('team', team, 'startsOver', true);
    END IF;
    -- One writer at a time: events then become visible in the order of seq, and two claims cannot cross.
    IF request ?| ARRAY['events', 'records', 'claim', 'release'] THEN
        PERFORM pg_advisory_xact_lock(hashtext('dlo'));
    END IF;

    SELECT received INTO received_before FROM dlo.members WHERE member = me;
    IF request ? 'events' THEN
        PERFORM dlo.receive(me, here, request->'events');
    END IF;
    -- Decisions are accepted only from a member who has seen all earlier ones.
    has_records := has_records AND NOT EXISTS (SELECT FROM dlo.events WHERE kind = 'record' AND seq > known);
    IF has_records THEN
        INSERT INTO dlo.events (member, computer, kind, broker, key, body)
        SELECT me, here, 'record', broker, key, body
        FROM jsonb_to_recordset(request->'records') AS r (broker text, key text, body text);
    END IF;
    IF request ? 'release' THEN
        DELETE FROM dlo.claims WHERE member = me AND (request->'release' ? holder OR request->'release' ? process);
        DELETE FROM dlo.processes WHERE member = me AND request->'release' ? process;
    END IF;
    IF NOT coalesce(request->'release' ? program, false) THEN
        INSERT INTO dlo.processes (process, member, computer, seen, runs)
        VALUES (program, me, here, clock_timestamp(), request->>'runs')
        ON CONFLICT (process) DO UPDATE SET seen = excluded.seen, runs = excluded.runs;
    END IF;
    IF request ? 'claim' THEN
        conflicts := dlo.claim(me, program, here, request->'claim');
    END IF;

    RETURN (
        WITH news AS (
            SELECT seq, who, computer, kind, broker, key, body FROM dlo.events
            WHERE seq > known AND (member <> me OR kind = 'record') ORDER BY seq LIMIT page)
        SELECT jsonb_build_object(
            'team', team,
            'receivedBefore', received_before,
            'conflicts', conflicts,
            'events', jsonb_agg(news ORDER BY seq),
            'hasMore', count(*) = page,
            'cursor', CASE WHEN count(*) = page THEN max(seq) ELSE (SELECT coalesce(max(seq), 0) FROM dlo.events) END,
            'hasClaims', EXISTS (SELECT FROM dlo.claims WHERE member <> me),
            'ownProcesses', (SELECT jsonb_agg(process) FROM dlo.processes WHERE member = me AND process <> program),
            'colleagues', (SELECT jsonb_agg(jsonb_build_object('who', who, 'computer', computer, 'runs', runs))
                           FROM dlo.processes
                           WHERE process <> program AND seen > clock_timestamp() - interval '30 seconds'))
        FROM news);
END $$;
