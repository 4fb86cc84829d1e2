const assert = require('node:assert/strict');
const { test } = require('node:test');
const { balances, transfer } = require('../bank');
const { pool } = require('../fixture');

test('retries after a conflict', async () => {
  await pool.query("select dsqlsim.next_commit('conflict', 'any')");
  assert.equal(await transfer(pool, 'alice', 'bob', 30), 2);
  assert.deepEqual(await balances(pool), { alice: 70, bob: 30 });
});
