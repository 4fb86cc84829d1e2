const { after, beforeEach } = require('node:test');
const { Pool } = require('pg');

// The PG* variables give the server. Each test file is a process, so it gets a cluster of its own.
const pool = new Pool({ database: `worker_${process.pid}` });

beforeEach(() => pool.query('select dsqlsim.reset()'));
after(() => pool.end());

module.exports = { pool };
