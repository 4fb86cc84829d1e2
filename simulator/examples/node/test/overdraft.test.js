const assert = require('node:assert/strict');
const { test } = require('node:test');
const { balances, transfer } = require('../bank');
const { pool } = require('../fixture');

test('refuses an overdraft', async () => {
  await assert.rejects(transfer(pool, 'alice', 'bob', 101), { code: '23514' });
  assert.deepEqual(await balances(pool), { alice: 100, bob: 0 });
});
