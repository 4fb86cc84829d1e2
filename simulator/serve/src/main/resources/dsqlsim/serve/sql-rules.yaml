# SQL that dsqlsim serve refuses. The first matching rule applies. The messages are dsqlsim's own.
#
# match:   a regular expression over the statement's tokens. They are in lower case, and each is followed by one space.
#          A quoted name becomes ", and a string becomes ' unless it is one short word.
# catalog: a query that counts offending objects. DDL that raises the count is refused.
# fixed:   --allow cannot turn the rule off, because dsqlsim cannot evaluate such statements.
# The session enforces the rules that have neither match nor catalog.
sources:
  recordings:
    name: github.com/Dreamescaper/dsql-emulator, recordings of a real cluster from September 2026
    checked: "2026-12-25"
  floci:
    name: github.com/floci-io/floci, docs/services/dsql.md (undated; the SQLSTATE is assumed)
    checked: "2026-12-25"
  dsqlsim:
    name: a limitation of dsqlsim; DSQL may behave differently
    checked: "2026-12-25"
rules:
  - id: listen-notify
    sqlstate: "0A000"
    message: LISTEN and NOTIFY are not supported
    match: '^(listen|notify) |^select .*pg_notify \('
    source: recordings
    fixed: true
  - id: triggers
    sqlstate: "0A000"
    message: triggers are not supported
    match: '^(create( or replace)?( constraint| event)? trigger|alter trigger|drop trigger|alter table .* (enable|disable)( always| replica)? trigger) '
    source: recordings
    fixed: true
  - id: temporary-tables
    sqlstate: "0A000"
    message: temporary tables are not supported
    match: '^(create( or replace)?( global| local)? (temp|temporary) |create .* pg_temp \.|select .* into (temp|temporary) )'
    source: recordings
    fixed: true
  - id: partitions
    sqlstate: "0A000"
    message: table partitioning and inheritance are not supported
    match: '^(create table .*(\) partition by|\) inherits| partition of) |alter table .* inherit )'
    source: floci
    fixed: true
  - id: ddl-with-dml
    sqlstate: "0A000"
    message: ddl and dml are not supported in the same transaction
    source: recordings
    fixed: true
  - id: not-simulated
    sqlstate: "0A000"
    message: dsqlsim does not simulate this statement
    match: '^(checkpoint|cluster|declare|fetch|import|load|lock|move|reassign|reindex|security|prepare transaction|(commit|rollback) prepared|alter system|(create|alter|drop) (database|tablespace|publication|subscription)|alter (role|user) .*(set|password)|create( or replace)? (rule|policy)|alter table .* row level security|explain .*create (table|materialized)|(create|alter|drop) .*dsqlsim \.) '
    source: dsqlsim
    fixed: true
  - id: multiple-ddl
    sqlstate: "0A000"
    message: multiple ddl statements not supported in a transaction
    source: recordings
  - id: savepoints
    sqlstate: "0A000"
    message: savepoints are not supported
    match: '^(savepoint|release|rollback( work| transaction)? to) '
    source: recordings
  - id: truncate
    sqlstate: "0A000"
    message: TRUNCATE is not supported
    match: '^truncate '
    source: recordings
  - id: merge
    sqlstate: "0A000"
    message: MERGE is not supported
    match: '^merge '
    source: recordings
  - id: vacuum
    sqlstate: "0A000"
    message: VACUUM is not supported
    match: '^vacuum '
    source: recordings
  - id: tablesample
    sqlstate: "0A000"
    message: TABLESAMPLE is not supported
    match: ' tablesample '
    source: recordings
  - id: lock-modes
    sqlstate: "0A000"
    message: FOR SHARE and FOR NO KEY UPDATE are not supported
    match: ' for (share|no key update) '
    source: recordings
  - id: set-transaction
    sqlstate: "0A000"
    message: SET TRANSACTION is not supported
    match: '^set( local| session)? transaction '
    source: recordings
  - id: isolation-levels
    sqlstate: "0A000"
    message: isolation levels other than REPEATABLE READ are not supported
    match: '^(begin|start|set) .*isolation level (serializable|read) '
    source: recordings
  - id: extensions
    sqlstate: "0A000"
    message: extensions are not supported
    match: '^create extension '
    source: recordings
  - id: plpgsql
    sqlstate: "0A000"
    message: PL/pgSQL is not supported
    match: '^create .* language ''?plpgsql'
    source: recordings
  - id: do-blocks
    sqlstate: "0A000"
    message: DO is not supported
    match: '^do '
    source: floci
  - id: create-type
    sqlstate: "0A000"
    message: CREATE TYPE is not supported
    match: '^create type '
    source: recordings
  - id: materialized-views
    sqlstate: "0A000"
    message: materialized views are not supported
    match: '^(create|refresh) materialized view '
    source: recordings
  - id: create-table-as
    sqlstate: "0A000"
    message: CREATE TABLE AS is not supported
    match: '^(create table (if not exists )?\S+( \. \S+)?( \( [^()]*\))? as|select (.* )?into) '
    source: recordings
  - id: synchronous-index
    sqlstate: "0A000"
    message: unsupported mode. please use CREATE INDEX ASYNC.
    match: '^create( unique)? index (?!async )'
    source: recordings
  - id: serial
    sqlstate: "42704"
    message: type "serial" does not exist
    match: '^(create|alter) table .*([(,]| add| column| exists) (?!column )\S+ (small|big)?serial[248]? '
    source: recordings
  - id: sequence-cache
    sqlstate: "0A000"
    message: sequences and identity columns need CACHE 1 or a CACHE of at least 65536
    match: '^(create sequence (?!.* cache )|(create|alter) table .* as identity (?!\( [^()]*cache ))'
    catalog: >-
      select count(*) from pg_sequence where seqcache between 2 and 65535
    source: recordings
  - id: identity-type
    sqlstate: "0A000"
    message: identity columns must have the type bigint
    catalog: >-
      select count(*) from pg_attribute where attrelid >= 16384 and attidentity <> ''
      and not attisdropped and atttypid <> 'bigint'::regtype
    source: recordings
  - id: column-types
    sqlstate: "0A000"
    message: columns of arrays, ranges, inet, money and xml are not supported
    catalog: >-
      select count(*) from pg_attribute a join pg_class c on c.oid = attrelid join pg_type t on t.oid = atttypid
      where attrelid >= 16384 and relkind = 'r' and attnum > 0
      and (typcategory in ('A', 'R') or typname in ('inet', 'money', 'xml'))
    source: recordings
  - id: key-types
    sqlstate: "0A000"
    message: jsonb and bytea are not supported in a key
    catalog: >-
      select count(*) from pg_index join pg_attribute on attrelid = indexrelid
      where indexrelid >= 16384 and attnum <= indnkeyatts and atttypid in ('jsonb'::regtype, 'bytea'::regtype)
    source: floci
  - id: alter-column-type
    sqlstate: "0A000"
    message: ALTER COLUMN TYPE is not supported
    match: '^alter table .* alter( column)? (?!column )\S+ (set data )?type '
    source: recordings
  - id: add-key
    sqlstate: "0A000"
    message: adding a primary key or unique constraint is not supported
    match: '^alter table .* add( constraint \S+)? (primary key|unique) (?!using index )'
    source: recordings
  - id: add-validated-constraint
    sqlstate: "0A000"
    message: adding a CHECK or foreign key constraint needs NOT VALID
    match: '^alter table .* add( constraint \S+)? (check|foreign key) (?!.* not valid )'
    source: recordings
  - id: english-text-search
    sqlstate: "42704"
    message: text search configuration "english" does not exist
    match: '_ts(vector|query) \( ''english'' '
    source: recordings
  - id: advisory-locks
    sqlstate: "0A000"
    message: advisory locks are not supported
    match: ' pg_(try_)?advisory_(xact_)?lock(_shared)? \('
    source: floci
