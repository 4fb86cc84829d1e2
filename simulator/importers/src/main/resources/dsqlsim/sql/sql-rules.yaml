# The differences between DSQL and PostgreSQL that dsqlsim serve enforces and import log reports.
# The first broken rule applies.
# A rule may have several entries, one for each error text. The texts are DSQL's, unless "text: own" marks them.
#
# match:     a regular expression over tokens. They are in lower case, and each is followed by one space.
#            A quoted name becomes ", and a string becomes ' unless it is one short word.
#            A string that names a language of text search becomes 'ts:LANGUAGE'.
#            Quotes around built-in names are dropped. A statement inside EXPLAIN, WITH or the like is matched on its own too.
#            The group "name" replaces {name}, {Name} or {NAME} in the message.
# needs:     texts of which every match contains one. They only spare common statements the slower expression.
# part:      what match and allow see; see StatementPart. Default: the whole statement.
# allow:     makes the entry an allow list. It refuses a part that starts with none of these expressions,
#            unless another entry covers that part. Turning off the more specific rule is then enough.
# catalog:   a query that counts offending objects. DDL that raises the count is refused. With match, only matching DDL is.
#            DROP, GRANT, REVOKE, COMMENT and DDL on roles or routines are not inspected.
# offenders: the same, but the query returns a name for each object.
# offline:   matches a part that certainly breaks a catalog rule. It stands in for the query where there is no PostgreSQL.
# instead:   the replacement for this entry alone. Such an entry is a change of design, even if its rule is mechanical.
# lifted:    DSQL has accepted such statements since this date, so the rule is not in force.
# strict:    the rule is off by default. --strict turns it on, and --strict-login too if the value is "login".
# all:       false if the name "all" does not include the rule.
# The session enforces the rules that have no match or query. The SQLSTATE 00000 marks a rule that changes a result.
# Rules with the source dsqlsim are limits of dsqlsim, not of DSQL. They come last and cannot be turned off.
# The date of the newest release note of DSQL that the rules include.
as-of: "2026-12-18"
sources:
  guide:
    name: the Aurora DSQL User Guide of November 2026, docs.aws.amazon.com/aurora-dsql/latest/userguide
    checked: "2026-12-26"
  limits:
    name: github.com/awslabs/agent-plugins, limits-and-error-codes.md, measured by AWS in October 2026
    checked: "2026-12-26"
  recordings:
    name: github.com/Dreamescaper/dsql-emulator, recordings of a real cluster from September 2026
    checked: "2026-12-26"
  floci:
    name: github.com/floci-io/floci, docs/services/dsql.md and its code, measured on AWS in October 2026
    checked: "2026-12-26"
  lint:
    name: github.com/awslabs/aurora-dsql-tools, dsql-lint's cluster tests and grammar from August 2026 (the SQLSTATE is assumed)
    checked: "2026-12-26"
  toolkit:
    name: github.com/awslabs/dsql-migration-toolkit, the refusals of a real cluster that its query converter records
    checked: "2027-01-08"
  reports:
    name: errors that public application repositories quote from real clusters (second hand)
    checked: "2026-12-26"
  savepoints:
    name: docs.aws.amazon.com/aurora-dsql/latest/userguide/savepoint-syntax-support.html
    checked: "2026-12-25"
  domains:
    name: github.com/slsdotdev/dsqlbase, measured in October 2026, and the User Guide's list of statements (the SQLSTATE is assumed)
    checked: "2026-12-28"
  ports:
    name: the notes of one project that ported its SQL to DSQL in 2026 (second hand)
    checked: "2026-12-28"
  triggers:
    name: the features that docs.aws.amazon.com/aurora-dsql/latest/userguide/working-with-triggers.html lists (the SQLSTATE is assumed)
    checked: "2026-12-28"
  dsqlsim:
    name: a limit of dsqlsim, not of DSQL
    checked: "2026-12-25"
rules:
  # ---- logins and roles
  - id: login-tls
    sqlstate: "08P01"
    message: unable to accept connection, SSL is mandatory. AWS Authentication is required.
    strict: login
    all: false
    source: floci
  - id: login-token
    sqlstate: "08006"
    message: unable to accept connection, access denied
    strict: login
    all: false
    source: floci
  - id: login-role
    sqlstate: "28000"
    message: unable to accept connection, access denied
    strict: login
    all: false
    source: floci
  - id: login-database
    sqlstate: "55000"
    message: database "{name}" is not currently accepting connections
    text: own
    strict: login
    all: false
    source: floci
  - id: login-settings
    sqlstate: "0A000"
    message: setting configuration parameter "{name}" not supported
    strict: login
    all: false
    source: guide
  - id: roles
    sqlstate: "00000"
    message: a connection has only the privileges of its role, and AWS IAM statements change the mappings
    text: own
    source: guide
  - id: role-passwords
    sqlstate: "0A000"
    message: roles cannot have passwords
    text: own
    match: '^(create|alter) (role|user|group) \S+ (.* )?password (''|null )'
    source: lint
  - id: system-grants
    sqlstate: "0A000"
    message: feature not supported on system entity
    part: names
    match: '^(grant|revoke) .* on schema (\S+ , )*(public|sys|pg_catalog|information_schema) '
    source: reports
  - id: system-grants
    sqlstate: "0A000"
    message: unsupported object type in GRANT
    match: '^(grant|revoke) .* on (database|language|tablespace|parameter|large object|foreign) (?!(to|from|,|\.) )'
    source: reports
  # ---- transactions and sessions
  - id: ddl-with-dml
    sqlstate: "0A000"
    message: ddl and dml are not supported in the same transaction
    source: recordings
  - id: multiple-ddl
    sqlstate: "0A000"
    message: multiple ddl statements not supported in a transaction
    source: recordings
  # On DSQL, the catalog cache belongs to a query processor, which outlives connections. This rule is the worst case.
  - id: stale-catalog
    sqlstate: "40001"
    message: schema has been updated by another transaction (OC001)
    strict: true
    source: reports
  - id: savepoints
    sqlstate: "0A000"
    message: savepoints are not supported
    text: own
    lifted: "2026-12-16"
    source: savepoints
  - id: transaction-blocks
    sqlstate: "25001"
    message: '{name} cannot run inside a transaction block'
    text: own
    source: guide
  - id: transaction-chain
    sqlstate: "0A000"
    message: AND CHAIN is not supported
    text: own
    match: '^(commit|end|rollback|abort) .*and chain '
    source: guide
  - id: isolation-levels
    sqlstate: "0A000"
    message: 'Unsupported isolation level: {NAME}'
    match: '^(begin|start|set) .*isolation level (?<name>serializable|read \w+) '
    source: recordings
  - id: set-transaction
    sqlstate: "0A000"
    message: setting configuration parameter "TRANSACTION" not supported
    match: '^set( local| session)? transaction '
    source: recordings
  # A return to DEFAULT is accepted. No source covers it, and psycopg2 sends it when it leaves autocommit mode.
  - id: settings
    sqlstate: "0A000"
    message: setting configuration parameter "{name}" not supported
    part: names
    match: "^(alter (role|user) \\S+ (in database \\S+ )?)?set (local |session )?+\
      (?!(transaction|characteristics|constraints|authorization|time|schema|names|role|application_name\
      |client_encoding|datestyle|extra_float_digits|intervalstyle|timezone|search_path|disable_sync_create_index\
      |enable_(bitmapscan|hashjoin|indexonlyscan|indexscan|material|mergejoin|nestloop|seqscan)) )\
      (?<name>\\w+) (?!\\. |(to|=) default )"
    source: guide
  - id: settings
    sqlstate: "0A000"
    message: setting configuration parameter "dsql_audit.{name}" not supported
    text: own
    part: names
    match: '^(alter (role|user) \S+ )?set (local |session )?dsql_audit \. (?<name>\S+)'
    source: guide
  - id: set-role
    sqlstate: "0A000"
    message: setting configuration parameter "role" not supported
    match: '^set (session )?role (?!(to |= )?(none|default) |\. )'
    source: guide
  # github.com/slsdotdev/dsqlbase saw this in November 2026. Floci saw the statement succeed in October.
  - id: custom-settings
    sqlstate: "0A000"
    message: setting a custom configuration parameter is not supported
    text: own
    strict: true
    part: names
    match: '^set (local |session )?(?!dsql(_audit|sim)? )\S+ \. '
    source: ports
  - id: set-config
    sqlstate: "0A000"
    message: setting configuration parameter "{name}" not supported
    source: floci
  - id: reserved-settings
    sqlstate: "42602"
    message: invalid configuration parameter name "dsql.{name}"
    part: names
    match: '^(alter (role|user) \S+ )?(re)?set (local |session )?dsql \. (?!enable_batched_nestloop )(?<name>\S+)'
    source: floci
  - id: reserved-settings
    sqlstate: "42602"
    message: invalid configuration parameter name "dsql.{name}"
    match: '^create (or replace )?(function|procedure) .* set dsql \. (?!enable_batched_nestloop )(?<name>\S+)'
    source: floci
  - id: prepare
    sqlstate: "0A000"
    message: 'unsupported statement: {Name}'
    text: own
    match: '^(?<name>prepare(?! transaction )|execute|deallocate(?!( prepare)? all )) '
    source: lint
  - id: discard
    sqlstate: "0A000"
    message: 'unsupported statement: Discard'
    text: own
    match: '^discard '
    source: lint
  - id: listen-notify
    sqlstate: "0A000"
    message: 'unsupported statement: {Name}'
    match: '^(?<name>listen|unlisten|notify) '
    source: recordings
  - id: listen-notify
    sqlstate: "0A000"
    message: function pg_notify not supported
    text: own
    match: '^select .*pg_notify \( '
    needs: [pg_notify]
    source: recordings
  # A routine fails when it notifies, which a log does not show.
  - id: listen-notify
    sqlstate: "0A000"
    message: notifications from a routine are not supported
    text: own
    part: body
    offline: ' pg_notify \( |(;|\b(begin|then|else|loop)) notify \S+ [,;] '
    source: recordings
  - id: advisory-locks
    sqlstate: "0A000"
    message: function {name} not supported
    text: own
    match: ' (?<name>pg_(try_)?advisory_(xact_)?lock(_shared)?) \('
    needs: [advisory]
    source: floci
  - id: advisory-locks
    sqlstate: "0A000"
    message: function {name} not supported
    text: own
    part: body
    match: ' (?<name>pg_(try_)?advisory_(xact_)?lock(_shared)?) \('
    source: floci
  # github.com/beekeeper-studio/beekeeper-studio, issue 3224. The SQLSTATE is assumed.
  - id: backend-pid
    sqlstate: "0A000"
    message: function pg_backend_pid not supported
    match: ' pg_backend_pid \( \)'
    needs: [pg_backend_pid]
    source: reports
  - id: backend-pid
    sqlstate: "0A000"
    message: function pg_backend_pid not supported
    part: body
    match: ' pg_backend_pid \( \)'
    source: reports
  - id: lock-table
    sqlstate: "0A000"
    message: 'unsupported statement: Lock'
    text: own
    match: '^lock '
    source: lint
  - id: cursors
    sqlstate: "0A000"
    message: 'unsupported statement: DeclareCursor'
    text: own
    match: '^declare '
    source: lint
  - id: cursors
    sqlstate: "0A000"
    message: 'unsupported statement: {Name}'
    text: own
    match: '^(?<name>fetch|move|close) '
    source: lint
  # OPEN, FETCH, MOVE and CLOSE need a cursor variable, and their words are common names of other variables.
  - id: cursors
    sqlstate: "0A000"
    message: cursors are not supported in PL/pgSQL
    text: own
    part: plpgsql
    match: '(^|; |\bdeclare )(?!(declare|begin|select|perform|return|update|call|if|while|case) )\S+ (constant )?(((no )?scroll )?cursor (for|is|\()|refcursor) '
    source: guide
  - id: cursors
    sqlstate: "0A000"
    message: cursors are not supported in PL/pgSQL
    text: own
    match: '^create (or replace )?(function|procedure) .* refcursor (?=[,)=\[]|(as|default|language|stable|volatile|immutable|strict|security) )'
    source: guide
  # github.com/iw/temporal-dsql, docs/dsql/connection-pool.md
  - id: cancel-requests
    sqlstate: "0A000"
    message: cancel requests are not supported
    text: own
    strict: true
    source: ports
  - id: message-size
    sqlstate: "08P01"
    message: invalid message length
    source: guide
  # ---- queries and maintenance
  - id: truncate
    sqlstate: "0A000"
    message: 'unsupported statement: Truncate'
    match: '^truncate '
    source: recordings
  - id: merge
    sqlstate: "0A000"
    message: 'unsupported statement type: MERGE'
    match: '^merge into '
    source: recordings
  - id: merge
    sqlstate: "0A000"
    message: 'unsupported statement type: MERGE'
    part: body
    match: '(^|[;)] |\b(begin|then|else|loop) )merge into '
    source: recordings
  - id: vacuum
    sqlstate: "0A000"
    message: unsupported VACUUM statement
    match: '^vacuum '
    source: recordings
  - id: maintenance
    sqlstate: "0A000"
    message: 'unsupported statement: {Name}'
    text: own
    match: '^(?<name>checkpoint|cluster|reindex) '
    source: lint
  - id: tablesample
    sqlstate: "0A000"
    message: TABLESAMPLE clause not supported
    match: '(?<! as| \.) tablesample (?!from )\S+ (\. \S+ )?\( '
    needs: [tablesample]
    source: recordings
  - id: tablesample
    sqlstate: "0A000"
    message: TABLESAMPLE clause not supported
    part: body
    match: ' tablesample (system|bernoulli) '
    source: recordings
  - id: lock-modes
    sqlstate: "0A000"
    message: locking clauses other than FOR UPDATE/FOR KEY SHARE are not supported
    match: ' for (share|no key update) '
    source: recordings
  - id: lock-modes
    sqlstate: "0A000"
    message: locking clauses other than FOR UPDATE/FOR KEY SHARE are not supported
    part: body
    match: ' for (share (?!in |, )|no key update )'
    source: recordings
  # DSQL has only the configuration simple. github.com/yoshuacas/pgrest-lambda measured this in August 2026.
  - id: english-text-search
    sqlstate: "42704"
    message: text search configuration "{name}" does not exist
    match: &english "((to_ts(vector|query)| ts_(headline|debug)) \\( (\\( )?(?='\\S+ (\\) )?(: : \\S+ )*,)\
      | (?='\\S+ (: :|as) (pg_catalog \\. )?regconfig )| regconfig )'ts:(?<name>\\w+)' "
    needs: ["'ts:"]
    source: recordings
  - id: english-text-search
    sqlstate: "42704"
    message: text search configuration "{name}" does not exist
    part: body
    match: *english
    source: recordings
  - id: geometry
    sqlstate: "0A000"
    message: datatype {name} not supported
    match: '^select.*?(?<=select|[,(:]| pg_catalog \.) (?<name>box|circle|line|lseg|path|polygon) ((?<=(: :| pg_catalog \.) \w{3,7} )|(?=\( |''))(?!\( [^()]*\) as (not )?(materialized )?\()'
    needs: [box, circle, line, lseg, path, polygon]
    source: recordings
  - id: select-wait-for-job
    sqlstate: "42809"
    message: sys.wait_for_job(text) is a procedure
    match: '^(select|values|insert|update|delete|with).* sys \. wait_for_job \('
    needs: [wait_for_job]
    source: recordings
  - id: call-subquery
    sqlstate: "0A000"
    message: cannot use subquery in CALL argument
    match: '^call sys \. wait_for_job \( (.* )?\( (select|with|table|values(?= \()) '
    source: recordings
  # Bref's Laravel driver and github.com/yoshuacas/pgrest-lambda work around this. The SQLSTATE is assumed.
  - id: ctid
    sqlstate: "42703"
    message: column "ctid" does not exist
    text: own
    match: '^(?!.* as ctid )(select|insert|update|delete|create (or replace )?view) (.* )?(?<!from |join |into |update |view )ctid (?![.(])'
    needs: [' ctid ']
    source: reports
  - id: ctid
    sqlstate: "42703"
    message: column "ctid" does not exist
    text: own
    part: body
    match: '(\b(select|where|and|by)|\.) ctid '
    source: reports
  # github.com/multi-api/laravel-aurora-dsql (pg_total_relation_size) and
  # github.com/tinovyatkin/aws-dsql-for-wordpress (pg_table_size). The other functions that measure files are inferred.
  - id: relation-size
    sqlstate: "0A000"
    message: function {name} not supported
    text: own
    strict: true
    match: ' (?<name>pg_((total_)?relation|table|indexes|database|tablespace)_size) \('
    needs: [_size]
    source: ports
  # ---- PL/pgSQL
  - id: plpgsql
    sqlstate: "0A000"
    message: PL/pgSQL is not supported
    text: own
    lifted: "2026-11-19"
    source: guide
  - id: do-blocks
    sqlstate: "0A000"
    message: DO is not supported
    text: own
    lifted: "2026-11-19"
    source: guide
  - id: plpgsql-exceptions
    sqlstate: "0A000"
    message: EXCEPTION blocks are not supported in PL/pgSQL
    text: own
    part: plpgsql
    match: '(; |\bbegin )exception when '
    source: guide
  - id: plpgsql-raise
    sqlstate: "0A000"
    message: RAISE {NAME} is not supported
    text: own
    part: plpgsql
    match: '\braise (?<name>log|debug) '
    source: guide
  - id: plpgsql-raise
    sqlstate: "0A000"
    message: RAISE with the reserved error code {NAME} is not supported
    text: own
    part: plpgsql
    match: "\\braise (exception )?([^;]*\\berrcode (: )?= |sqlstate )?'?\
      (?<name>xx00[012]|58030|internal_error|data_corrupted|index_corrupted|io_error)'? (;|,|using )"
    source: guide
  # ---- objects
  # DSQL has had triggers on INSERT, UPDATE and DELETE since 2026-12-18. This rule covers the remaining kinds.
  - id: triggers
    sqlstate: "0A000"
    message: only triggers on INSERT, UPDATE and DELETE are supported
    text: own
    match: '^((create|alter|drop) event trigger|create( or replace)? trigger \S+ (before|after) (((?!on )\S+ )*?or )?truncate) '
    source: triggers
  - id: triggers
    sqlstate: "0A000"
    message: unsupported ALTER TABLE ENABLE {NAME} TRIGGER statement
    text: own
    part: action
    match: '^enable (?<name>always|replica) trigger '
    source: lint
  - id: temporary-tables
    sqlstate: "0A000"
    message: TEMPORARY or TEMP table not supported for CREATE TABLE
    match: &temporary '^(create( or replace)?( global| local)? (temp|temporary)|create .* pg_temp \.|select .* into (temp|temporary)) '
    needs: [temp]
    source: recordings
  - id: unlogged-tables
    sqlstate: "0A000"
    message: UNLOGGED table not supported for CREATE TABLE
    match: '^create unlogged '
    source: recordings
  - id: unlogged-tables
    sqlstate: "0A000"
    message: unsupported ALTER TABLE SET {NAME} statement
    text: own
    part: action
    match: '^set (?<name>(un)?logged) '
    source: guide
  - id: partitions
    sqlstate: "0A000"
    message: '{NAME} clause not supported for CREATE TABLE'
    part: outline
    match: '^create table .*(\) (?=partition by|inherits)| (?=partition of))(?<name>partition \w+|inherits) '
    source: floci
  - id: partitions
    sqlstate: "0A000"
    message: unsupported ALTER TABLE {NAME} statement
    text: own
    part: action
    match: '^(?<name>(no )?inherit|(at|de)tach partition) '
    source: guide
  - id: extensions
    sqlstate: "0A000"
    message: 'unsupported statement: {Name}Extension'
    match: '^(?<name>create|alter|drop|comment on) extension '
    source: recordings
  - id: create-type
    sqlstate: "0A000"
    message: CREATE TYPE not supported
    match: '^create type (?!.* as (range )?\( )'
    source: recordings
  - id: create-type
    sqlstate: "0A000"
    message: 'unsupported statement: CompositeType'
    match: '^create type .* as \( '
    source: recordings
  - id: create-type
    sqlstate: "0A000"
    message: 'unsupported statement: CreateRange'
    match: '^create type .* as range \( '
    source: recordings
  - id: create-type
    sqlstate: "0A000"
    message: unsupported object in RENAME statement
    match: '^alter type .* rename to '
    source: recordings
  - id: create-type
    sqlstate: "0A000"
    message: ALTER TYPE not supported
    match: '^alter type '
    source: recordings
  - id: create-type
    sqlstate: "0A000"
    message: unsupported object in DROP statement
    match: '^drop type '
    source: recordings
  - id: domain-changes
    sqlstate: "0A000"
    message: unsupported ALTER DOMAIN {NAME} statement
    text: own
    match: '^alter domain \S+ (\. \S+ )*(?<name>set not null|add) '
    source: domains
  - id: domain-changes
    sqlstate: "0A000"
    message: DROP DOMAIN with CASCADE unsupported
    match: '^drop domain (if exists )?+.*[^,.] cascade $'
    source: domains
  # github.com/yoshuacas/pgrest-lambda
  - id: return-types
    sqlstate: "0A000"
    message: datatype {name} not supported
    text: own
    strict: true
    part: outline
    match: '^create (or replace )?function [^(]*\( \) returns (setof )?(pg_catalog \. )?(?<name>money|(int[48]|num|ts|tstz|date)range) (?![.\[])'
    source: ports
  - id: materialized-views
    sqlstate: "0A000"
    message: 'unsupported statement: CreateTableAs'
    match: '^create materialized view '
    source: recordings
  - id: materialized-views
    sqlstate: "0A000"
    message: materialized views are not supported
    text: own
    match: '^(refresh|alter|drop) materialized view '
    source: lint
  - id: create-table-as
    sqlstate: "0A000"
    message: 'unsupported statement: CreateTableAs'
    match: '^(create table (if not exists )?\S+( \. \S+)?( \( [^()]*\))? as|select (.* )?(?<! as | \. )into) '
    needs: [create, into]
    source: recordings
  - id: databases
    sqlstate: "0A000"
    message: 'unsupported statement: Createdb'
    match: '^create database '
    source: recordings
  - id: databases
    sqlstate: "0A000"
    message: 'unsupported statement: CreateTableSpace'
    match: '^create tablespace '
    source: recordings
  - id: databases
    sqlstate: "0A000"
    message: 'unsupported statement: CreateForeignTable'
    match: '^create foreign table '
    source: recordings
  - id: databases
    sqlstate: "0A000"
    message: 'unsupported statement: AlterSystem'
    match: '^alter system (?!((re)?set (dsql \. enable_batched_nestloop|dsql_audit \. \S+)|reset all) )'
    source: recordings
  - id: databases
    sqlstate: "0A000"
    message: other databases, tablespaces and foreign tables are not supported
    text: own
    match: '^(alter|drop) (database|tablespace|foreign table) '
    source: floci
  - id: row-security
    sqlstate: "0A000"
    message: 'unsupported statement: {Name}Policy'
    text: own
    match: '^(?<name>create|alter|drop) policy '
    source: lint
  - id: row-security
    sqlstate: "0A000"
    message: unsupported ALTER TABLE {NAME} ROW SECURITY statement
    text: own
    part: action
    match: '^(?<name>enable|disable|(no )?force) row level security '
    source: lint
  # Text that PostgreSQL does not know either is left to it, so that it reports the syntax error.
  - id: statements
    sqlstate: "0A000"
    message: 'unsupported statement: {NAME}'
    text: own
    match: "^(?<name>(create( or replace)?|alter|drop|comment on) (access method|aggregate|cast|collation|(default )?conversion\
      |database|foreign data wrapper|function|index|language|large object|operator|owned|procedure|routine|rule|server\
      |text search|transform|type|user mapping(?= (for|if) ))) "
    allow:
      - '(create( or replace)?|drop|comment on) (function|procedure|routine|index) '
      - 'alter (function|procedure|routine) .* (owner to|rename to|set schema|depends on) '
      - 'alter index .* rename to '
    source: guide
  - id: statements
    sqlstate: "0A000"
    message: COPY supports only STDIN and STDOUT
    text: own
    match: '^copy (?!.* (stdin|stdout) ).* (from|to) (program )?\x27'
    source: lint
  - id: statements
    sqlstate: "0A000"
    message: CREATE SCHEMA can contain only CREATE SEQUENCE and GRANT
    text: own
    match: '^create schema .* create (table|(unique )?index|(or replace )?(recursive )?view|trigger) '
    source: guide
  # ---- columns and sequences
  - id: numeric-default
    sqlstate: "00000"
    message: a numeric column without a precision is numeric(18,6)
    text: own
    source: guide
  - id: numeric-default
    sqlstate: "0A000"
    message: dsqlsim cannot make the column "{name}" numeric(18,6) in dynamic SQL; write the precision
    text: own
    match: '^(do|call|select(?!.* into )) '
    offenders: >-
      select attname from pg_attribute join pg_class c on c.oid = attrelid
      where attrelid >= 16384 and atttypid = 'numeric'::regtype and atttypmod < 0 and relkind = 'r'
    source: guide
  - id: serial
    sqlstate: "42704"
    message: type "{name}" does not exist
    part: column
    match: '^(?<name>(small|big)?serial[248]?) (?!\. )'
    source: recordings
  - id: sequence-cache
    sqlstate: "0A000"
    message: CREATE SEQUENCE is not supported without an explicit cache size. please define CACHE greater than or equal to 65536 or equal to 1
    match: '^(create schema .* )?create sequence (?!((?! create sequence ).)* cache )'
    source: recordings
  - id: sequence-cache
    sqlstate: "0A000"
    message: identity column is not supported without an explicit cache size. please define CACHE greater than or equal to 65536 or equal to 1
    match: '^(create|alter) table .* as identity (?!\( [^()]*cache )'
    source: recordings
  - id: sequence-cache-size
    sqlstate: "22023"
    message: CACHE must be greater than or equal to 65536 or equal to 1
    catalog: >-
      select count(*) from pg_sequence where seqcache between 2 and 65535
    offline: '( sequence .*| as identity \([^()]*) cache ([2-9]|[1-9]\d{1,3}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-5]) '
    source: floci
  # The text is from a test in github.com/awslabs/aurora-dsql-orms. The SQLSTATE is that of PostgreSQL's own check.
  - id: sequence-type
    sqlstate: "22023"
    message: sequence type must be bigint
    match: '^(create|alter) sequence .* as (pg_catalog \. )?+(?!(bigint|int8|") )'
    source: lint
  - id: identity-type
    sqlstate: "0A000"
    message: datatype {name} not supported, identity column type must be bigint
    offenders: >-
      select format_type(atttypid, null) from pg_attribute where attrelid >= 16384 and attidentity <> ''
      and not attisdropped and atttypid <> 'bigint'::regtype
    part: column
    offline: '^(?<name>smallint|integer|int[24]?) .*\bas identity '
    source: recordings
  # Types that the client has created fall under create-type or extensions.
  - id: column-types
    sqlstate: "0A000"
    message: datatype {name} not supported
    offenders: >-
      select format_type(atttypid, null) from pg_attribute
      where attrelid >= 16384 and attnum > 0 and not attisdropped and not dsqlsim.is_column_type(atttypid)
      and exists (select from pg_class where oid = attrelid and relkind = 'r')
    part: column
    offline: "^(?<name>\\S+( \\. \\S+| varying| precision)?( \\( \\))?( with(out)? time zone)? (\\[ (\\d+ )?\\]|array)\
      |money|xml|bit|varbit|tsvector|tsquery|point|box|circle|line|lseg|path|polygon|oid|jsonpath|pg_lsn\
      |(int[48]|num|ts|tstz|date)(multi)?range) (?!\\. )"
    source: guide
  - id: declared-size
    sqlstate: "54000"
    message: Datatype limit greater than {name}
    offenders: >-
      select case atttypid when 'bpchar'::regtype then '4096 bytes not supported for char'
      else '65535 bytes not supported for varchar' end from pg_attribute
      where attrelid >= 16384 and (atttypid = 'bpchar'::regtype and atttypmod - 4 > 4096
      or atttypid = 'varchar'::regtype and atttypmod - 4 > 65535)
      and exists (select from pg_class where oid = attrelid and relkind = 'r')
    source: limits
  - id: collations
    sqlstate: "0A000"
    message: COLLATE clause not supported
    text: own
    match: '^(create|alter) table .* collate '
    source: lint
  - id: table-options
    sqlstate: "0A000"
    message: '{NAME} clause not supported for CREATE TABLE'
    text: own
    part: outline
    match: '^create (unlogged )?table [^(]*\( \) (?<name>with|using|tablespace|on commit) '
    source: guide
  - id: column-options
    sqlstate: "0A000"
    message: COMPRESSION clause not supported
    text: own
    match: '^(create|alter) table .*(?<! set) compression (pglz|lz4) '
    source: guide
  - id: column-options
    sqlstate: "0A000"
    message: COMPRESSION clause not supported
    text: own
    part: action
    match: '^alter( column)?+ \S+ set compression (pglz|lz4|default) '
    source: guide
  - id: deferrable-keys
    sqlstate: "0A000"
    message: DEFERRABLE is supported for foreign keys only
    text: own
    catalog: >-
      select count(*) from pg_index where indexrelid >= 16384 and not indimmediate
    offline: '^(create|alter) table .* (unique|primary key) (nulls (not )?distinct )?((include )?\( [^()]*\) )*(deferrable|initially deferred) '
    source: guide
  # ---- indexes
  - id: synchronous-index
    sqlstate: "0A000"
    message: unsupported mode. please use CREATE INDEX ASYNC.
    match: '^create( unique)? index (?!async |concurrently )'
    source: recordings
  - id: synchronous-index
    sqlstate: "0A000"
    message: CONCURRENTLY not supported for CREATE INDEX
    match: '^create( unique)? index (async )?concurrently '
    source: limits
  - id: index-methods
    sqlstate: "0A000"
    message: USING not supported for CREATE INDEX
    part: outline
    match: '^create( unique)? index [^(]* using (btree|hash) '
    source: reports
  - id: index-methods
    sqlstate: "0A000"
    message: USING not supported for CREATE INDEX
    part: outline
    match: '^create( unique)? index [^(]* using (?!(btree_index|btree|hash) )'
    instead: DSQL has only ordered indexes. Index the searched values as columns or in a child table, or use a search service.
    source: reports
  - id: index-order
    sqlstate: "0A000"
    message: specifying sort order not supported for index keys
    part: key
    match: ' (asc|desc) '
    source: limits
  - id: index-options
    sqlstate: "0A000"
    message: opclass not supported for index keys
    part: key
    match: '^(\( \)|[^(]\S*+( \. \S+)?+( \( \))?+) (?!(nulls|asc|desc|collate) )\S'
    source: limits
  - id: index-options
    sqlstate: "0A000"
    message: COLLATE not supported for index keys
    text: own
    part: key
    match: ' collate '
    source: guide
  - id: index-options
    sqlstate: "0A000"
    message: '{NAME} not supported for CREATE INDEX'
    text: own
    part: outline
    match: '^create( unique)? index [^(]*\( \) (include \( \) )?(nulls (not )?distinct )?(?<name>with|tablespace) '
    source: guide
  - id: index-options
    sqlstate: "0A000"
    message: ONLY not supported for CREATE INDEX
    text: own
    match: '^create( unique)? index [^(]*(?<= )on only '
    source: toolkit
  - id: index-options
    sqlstate: "0A000"
    message: '{NAME} not supported for a key'
    text: own
    match: "^(create|alter) table .* (unique|primary key)( nulls( not)? distinct)?( \\( [^()]*\\))?( include \\( [^()]*\\))? \
      (?<name>with|using index tablespace) "
    source: guide
  # The column chunk_id is the key of a TOAST table.
  - id: key-types
    sqlstate: "0A000"
    message: datatype {name} is not supported in a key
    offenders: >-
      select format_type(atttypid, null) from pg_index join pg_attribute on attrelid = indexrelid
      where indexrelid >= 16384 and attnum <= indnkeyatts and not dsqlsim.is_key_type(atttypid)
      and (attname, atttypid) <> ('chunk_id', 'oid'::regtype)
    part: column
    offline: '^(?<name>bytea|jsonb|interval|timetz) (.* )?(primary key|unique) '
    source: limits
  - id: failed-unique-index
    sqlstate: "23505"
    message: duplicate key value violates unique constraint "{name}"
    source: guide
  # ---- ALTER TABLE
  - id: add-column-constraint
    sqlstate: "0A000"
    message: ALTER TABLE ADD COLUMN with constraint not supported
    part: action
    match: "^add (?!(constraint|primary|unique|check|foreign|exclude) )(column )?+(if not exists )?+\\S+ .*\
      (?<! storage) (default|null|check|unique|primary|references|generated|constraint) "
    source: limits
  - id: alter-column-type
    sqlstate: "0A000"
    message: unsupported ALTER TABLE ALTER COLUMN ... SET DATA TYPE statement
    part: action
    match: '^alter( column)?+ \S+ (set data )?type '
    source: limits
  - id: set-not-null
    sqlstate: "0A000"
    message: unsupported ALTER TABLE ALTER COLUMN ... SET NOT NULL statement
    text: own
    part: action
    match: '^alter .* set not null '
    source: lint
  - id: add-key
    sqlstate: "0A000"
    message: unsupported ALTER TABLE ADD CONSTRAINT statement
    part: action
    match: '^add( constraint \S+)? (primary key|unique(?! using index )) '
    source: recordings
  - id: drop-key
    sqlstate: "0A000"
    message: dropping the primary key or one of its columns is not supported
    text: own
    match: '^alter table '
    catalog: >-
      select -count(*) from pg_index where indexrelid >= 16384 and indisprimary
    source: guide
  - id: add-validated-constraint
    sqlstate: "0A000"
    message: unsupported ALTER TABLE ADD CONSTRAINT statement
    part: action
    match: '^add( constraint \S+)? (check|foreign key) (?!.* not valid )'
    source: limits
  - id: synchronous-validation
    sqlstate: "0A000"
    message: unsupported ALTER TABLE VALIDATE CONSTRAINT statement
    match: '^alter table (?!async ).* validate constraint '
    source: limits
  - id: alter-actions
    sqlstate: "0A000"
    message: unsupported ALTER TABLE ALTER COLUMN ... SET STATISTICS statement
    part: action
    match: '^alter( column)?+ \S+ set statistics '
    source: limits
  - id: alter-actions
    sqlstate: "0A000"
    message: unsupported ALTER TABLE {NAME} statement
    text: own
    part: action
    match: '^(?<name>add|alter|cluster|disable|enable|not of|of|options|replica|reset|set) '
    allow:
      - 'add (?!(constraint \S+ )?exclude (using|\() )'
      - 'alter constraint '
      - 'alter (column )?\S+ (set (default|storage|generated)|drop|add generated|restart) '
      - 'alter (column )?\S+ set (cache|cycle|increment|maxvalue|minvalue|no|start) '
      - '(enable|disable) trigger '
      - 'set schema '
    source: guide
  # ---- sizes and quotas
  - id: value-size
    sqlstate: "54000"
    message: datatype limit greater than {name}
    source: limits
  - id: row-size
    sqlstate: "54000"
    message: maximum row size exceeded
    source: limits
  - id: key-size
    sqlstate: "54000"
    message: key size too large
    source: limits
  # Columns of a fixed width count too, as github.com/iw/temporal-dsql measured.
  - id: declared-key-size
    sqlstate: "54000"
    message: key size greater than 2000 bytes not supported
    catalog: >-
      select count(*) from (select from pg_index join pg_attribute on attrelid = indexrelid
      where indexrelid >= 16384 and attnum <= indnkeyatts group by indexrelid having sum(greatest(0,
      case when atttypid in ('varchar'::regtype, 'bpchar'::regtype) then atttypmod - 4 else attlen end)) > 2000) t
    source: limits
  - id: transaction-overhead
    sqlstate: "00000"
    message: rows and index entries add to the size of a transaction
    text: own
    source: limits
  - id: view-size
    sqlstate: "54000"
    message: view definition too large
    source: limits
  - id: index-count
    sqlstate: "54000"
    message: more than 24 indexes per table are not allowed
    catalog: >-
      select coalesce(sum(n - 24), 0) from (
      select count(*) as n from pg_index where indexrelid >= 16384 group by indrelid) t where n > 24
    source: guide
  - id: key-columns
    sqlstate: "54011"
    message: more than 8 column keys in an index are not supported
    catalog: >-
      select count(*) from pg_index where indexrelid >= 16384 and indnkeyatts > 8
    offline: '(^create( unique)? index [^(]*| primary key | unique )\( ([^(),]+, ){8}'
    source: guide
  # DSQL accepts 256 columns, although its message and the guide say 255.
  - id: column-count
    sqlstate: "54011"
    message: tables can have at most 255 columns
    catalog: >-
      select coalesce(sum(greatest(0, (select count(*) - 256 from pg_attribute
      where attrelid = c.oid and attnum > 0 and not attisdropped))), 0)
      from pg_class c where oid >= 16384 and relkind = 'r' and relnatts > 256
      and not exists (select from pg_index where indrelid = c.oid and indisprimary)
    source: limits
  - id: column-count
    sqlstate: "54011"
    message: cannot use more than 256 columns in an index
    catalog: >-
      select coalesce(sum(greatest(0, (select count(*) - 256 from pg_attribute
      where attrelid = c.oid and attnum > 0 and not attisdropped))), 0)
      from pg_class c where oid >= 16384 and relkind = 'r' and relnatts > 256
      and exists (select from pg_index where indrelid = c.oid and indisprimary)
    source: limits
  - id: schema-count
    sqlstate: "54000"
    message: more than 10 schemas not allowed
    catalog: >-
      select greatest(0, count(*) - 10) from pg_namespace
      where oid >= 16384 and nspname !~ '^(pg_.*|public|sys|dsqlsim)$'
    source: guide
  - id: relation-count
    sqlstate: "54000"
    message: creating more than {name} not allowed
    offenders: >-
      select label from (select relkind, count(*) as n from pg_class where oid >= 16384 and relname !~ '^dsqlsim_'
      and relnamespace not in ('dsqlsim'::regnamespace, 'sys'::regnamespace) group by 1) c
      join (values ('r', 1000, '1000 tables'), ('v', 5000, '5000 views'), ('S', 5000, '5000 sequences is'))
      q (kind, quota, label) on kind = relkind::text, generate_series(quota + 1, n)
    source: guide
  - id: statistics-count
    sqlstate: "54000"
    message: more than 5 extended statistics per table are not allowed
    catalog: >-
      select coalesce(sum(n - 5), 0) from (select count(*) as n from pg_statistic_ext group by stxrelid) t where n > 5
    source: guide
  - id: statistics-target
    sqlstate: "22023"
    message: statistics target {name} exceeds maximum allowed value of 100
    match: '^alter statistics .* set statistics (?!100 )(?<name>[1-9]\d\d+) '
    source: limits
  # ---- the catalog
  - id: catalog
    sqlstate: "00000"
    message: indexes use btree_index, a primary key includes all columns, and version() and EXPLAIN have their own texts
    text: own
    source: guide
  - id: hidden-engine
    sqlstate: "00000"
    message: the catalog does not list the objects of dsqlsim
    text: own
    all: false
    source: guide
  # ---- limits of dsqlsim
  - id: no-temporary-tables
    sqlstate: "0A000"
    message: dsqlsim cannot simulate temporary tables
    match: *temporary
    needs: [temp]
    source: dsqlsim
  - id: one-database
    sqlstate: "0A000"
    message: dsqlsim simulates one database, without tablespaces, foreign tables or ALTER SYSTEM
    match: '^((create|alter|drop) (database|tablespace|foreign table)|alter system(?! ((re)?set (dsql \. enable_batched_nestloop|dsql_audit \. \S+)|reset all) )) '
    source: dsqlsim
  - id: no-row-security
    sqlstate: "0A000"
    message: dsqlsim cannot simulate row-level security or rewrite rules
    catalog: >-
      select count(*) from pg_class where oid >= 16384 and relkind in ('r', 'p')
      and (relrowsecurity or relhasrules and exists (select from pg_rewrite where ev_class = pg_class.oid))
    source: dsqlsim
  - id: no-exclusion-constraints
    sqlstate: "0A000"
    message: dsqlsim cannot decide conflicts on exclusion constraints
    catalog: >-
      select count(*) from pg_index where indexrelid >= 16384 and indisexclusion
    source: dsqlsim
  - id: no-nondeterministic-collations
    sqlstate: "0A000"
    message: dsqlsim cannot decide conflicts on keys with a nondeterministic collation
    catalog: >-
      select count(*) from pg_index where indexrelid >= 16384 and indisunique
      and exists (select from pg_collation where oid = any (indcollation) and not collisdeterministic)
    source: dsqlsim
  - id: no-replica-triggers
    sqlstate: "0A000"
    message: dsqlsim cannot simulate ENABLE ALWAYS or ENABLE REPLICA triggers
    catalog: >-
      select count(*) from pg_trigger where tgenabled in ('A', 'R') and not tgisinternal
    source: dsqlsim
  - id: no-transaction-control-in-routines
    sqlstate: "0A000"
    message: dsqlsim cannot simulate COMMIT or ROLLBACK inside a procedure or DO block
    source: dsqlsim
  - id: no-ddl-parameters
    sqlstate: "0A000"
    message: dsqlsim cannot simulate a statement that has parameters and runs DDL
    source: dsqlsim
  - id: engine-internals
    sqlstate: "42501"
    message: >-
      permission denied for an internal function or setting of dsqlsim; its public functions are fault, heal, next_commit,
      last_outcome, unknown_outcomes, allow and enforce
    source: dsqlsim
  - id: not-simulated
    sqlstate: "0A000"
    message: dsqlsim does not simulate this statement
    match: "^(import|load|reassign|security|prepare transaction|(commit|rollback) prepared|set transaction snapshot\
      |(create|alter|drop) (publication|subscription|event trigger)|alter (role|user) .* password\
      |declare .* for (update|share|no key update|key share)|explain .*create (table|materialized)\
      |(create|alter|drop) .*dsqlsim \\.) "
    source: dsqlsim
  - id: no-inexact-keys
    sqlstate: "0A000"
    message: dsqlsim cannot decide conflicts on unique keys with this type or operator class
    catalog: >-
      select count(*) from pg_index where indexrelid >= 16384 and indisunique
      and (indclass::oid[] && array(select oid from pg_opclass where not opcdefault and opcname !~ '_pattern_ops$|^(varchar|cidr)_ops$')
      or exists (select from pg_attribute where attrelid = indexrelid and attnum <= indnkeyatts
      and case when atttypid >= 16384 then dsqlsim.canonical('x', atttypid) is null end))
    source: dsqlsim
  - id: no-deferrable-partitioned-keys
    sqlstate: "0A000"
    message: dsqlsim cannot simulate a deferrable foreign key from or to a partitioned table
    catalog: >-
      select count(*) from pg_constraint where oid >= 16384 and contype = 'f' and condeferrable
      and exists (select from pg_class c where c.oid in (conrelid, confrelid) and relkind = 'p')
    source: dsqlsim
  - id: no-set-constraints-in-routines
    sqlstate: "0A000"
    message: dsqlsim cannot simulate SET CONSTRAINTS inside a routine here; run it as a statement of its own
    source: dsqlsim
  - id: no-untyped-dates
    sqlstate: "0A000"
    message: dsqlsim cannot give this date the time of the transaction; use now()
    source: dsqlsim
  - id: no-audit-settings-with-ddl
    sqlstate: "0A000"
    message: dsqlsim cannot change audit settings in a transaction that has DDL
    source: dsqlsim
  - id: no-computed-settings
    sqlstate: "0A000"
    message: dsqlsim cannot follow a dynamic SET whose name is computed; use set_config
    source: dsqlsim
  - id: no-transaction-ids
    sqlstate: "0A000"
    message: dsqlsim cannot simulate the function {name}, whose value belongs to a PostgreSQL transaction
    source: dsqlsim
  - id: no-row-versions
    sqlstate: "42703"
    message: dsqlsim cannot simulate the system column "{name}"; use a version column of your own
    source: dsqlsim
  - id: no-large-objects-in-blocks
    sqlstate: "0A000"
    message: dsqlsim cannot roll back a large object, so it must be changed outside a transaction block
    source: dsqlsim
# The rules that another spelling of the schema satisfies, without a change to the data or the application.
mechanical: [serial, sequence-cache, sequence-cache-size, sequence-type, identity-type, unlogged-tables, table-options, column-options,
  synchronous-index, index-methods, index-order, index-options, add-column-constraint, alter-column-type, set-not-null, add-key,
  add-validated-constraint, synchronous-validation, statistics-target, domain-changes, select-wait-for-job, call-subquery, vacuum, maintenance]
# The usual replacement for what each rule refuses.
instead:
  role-passwords: Map the role to an IAM identity with AWS IAM GRANT.
  system-grants: Create a schema of your own, and grant privileges on it.
  ddl-with-dml: Commit the DDL before writing rows.
  multiple-ddl: Run each DDL statement in its own transaction.
  transaction-chain: Send COMMIT or ROLLBACK, then BEGIN.
  isolation-levels: Use REPEATABLE READ. Protect rows that you only read with FOR UPDATE, and retry on 40001.
  set-transaction: Give the mode in BEGIN, as in BEGIN READ ONLY.
  settings: Remove the setting. Set timeouts in the client.
  set-role: Connect as that role.
  reserved-settings: Use another prefix than dsql.
  prepare: Use the driver's prepared statements.
  discard: Use RESET ALL and DEALLOCATE ALL.
  custom-settings: Pass the value as a parameter of each statement.
  listen-notify: Poll a table, or use a message queue.
  advisory-locks: Update a row that represents the lock, and retry on 40001.
  backend-pid: Use sys.current_session_id().
  lock-table: Use SELECT FOR UPDATE on the rows, and retry on 40001.
  cursors: Read in pages by key.
  truncate: Use DELETE in batches, or drop and create the table.
  merge: Use INSERT ON CONFLICT.
  vacuum: Remove it. DSQL needs no VACUUM.
  maintenance: Remove it. To rebuild an index, drop and create it.
  tablesample: Filter with random(), or read a range of keys.
  lock-modes: Use FOR UPDATE or FOR KEY SHARE.
  english-text-search: Use the configuration simple, or a search service.
  geometry: Store coordinates in numeric columns.
  select-wait-for-job: Use CALL sys.wait_for_job.
  plpgsql-exceptions: Handle the error in the application, or avoid it with ON CONFLICT.
  plpgsql-raise: Use RAISE NOTICE, or another error code.
  triggers: Use an ordinary trigger on INSERT, UPDATE or DELETE, or move the work into the application.
  temporary-tables: Use a WITH query, or an ordinary table with a session key.
  unlogged-tables: Use an ordinary table.
  partitions: Use one ordinary table. DSQL partitions it by its primary key.
  extensions: Use built-in functions such as gen_random_uuid(), or move the work into the application.
  create-type: Use text with a CHECK constraint, a domain, or separate columns.
  materialized-views: Use a view, or a table that the application refreshes.
  create-table-as: Use CREATE TABLE, then INSERT SELECT in batches.
  databases: Use a schema, or another cluster.
  row-security: Filter rows in views or in the application.
  statements: Remove the statement, or drop and create the object.
  serial: Use a UUID, or bigint GENERATED BY DEFAULT AS IDENTITY (CACHE 65536).
  sequence-cache: Add CACHE 65536, or CACHE 1 if the values must be in order.
  sequence-cache-size: Use CACHE 65536, or CACHE 1 if the values must be in order.
  sequence-type: Use bigint.
  identity-type: Use bigint.
  column-types: Use jsonb, text or a child table.
  collations: Remove COLLATE. DSQL sorts by the collation C.
  table-options: Remove the clause.
  column-options: Remove the clause.
  deferrable-keys: Remove DEFERRABLE, and order the writes so that the key stays unique.
  synchronous-index: Use CREATE INDEX ASYNC.
  index-methods: Remove USING. DSQL has only ordered indexes.
  index-order: Remove ASC and DESC.
  index-options: Remove the option.
  key-types: Change the column to uuid or text, or index such a column that is derived from the value.
  key-columns: Use at most 8 key columns, and INCLUDE the others.
  add-column-constraint: Add the bare column, then set its default and fill it in batches.
  alter-column-type: Add a new column, copy the values in batches, and drop the old one.
  set-not-null: Add CHECK (column IS NOT NULL) NOT VALID, or declare NOT NULL in CREATE TABLE.
  add-key: Declare the key in CREATE TABLE, or use CREATE UNIQUE INDEX ASYNC.
  add-validated-constraint: Add it as NOT VALID, then use ALTER TABLE ASYNC VALIDATE CONSTRAINT.
  synchronous-validation: Use ALTER TABLE ASYNC.
  alter-actions: Remove the action, or create the table again.
  statistics-target: Use a target of at most 100.
  call-subquery: Read the job id first, and pass it as a value.
  ctid: Find the rows by their primary key.
  relation-size: Estimate the size from pg_class.reltuples.
  domain-changes: Declare constraints in CREATE DOMAIN, and drop dependent columns before their domain.
  return-types: Return numeric, text or the bounds of the range.
  declared-size: Use text.
  declared-key-size: Shorten the key columns, or index a hash of them.
  index-count: Drop indexes, or move the indexed columns into another table.
  column-count: Split the table, or combine columns as jsonb.
  schema-count: Merge schemas, or use several clusters.
  relation-count: Merge these objects, or use several clusters.
  statistics-count: Drop some of the statistics.
