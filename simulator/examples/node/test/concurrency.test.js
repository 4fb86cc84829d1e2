const assert = require('node:assert/strict');
const { test } = require('node:test');
const { balances, transfer } = require('../bank');
const { pool } = require('../fixture');

test('loses no concurrent transfer', async () => {
  await Promise.all([10, 20, 30].map((amount) => transfer(pool, 'alice', 'bob', amount)));
  assert.deepEqual(await balances(pool), { alice: 40, bob: 60 });
});
