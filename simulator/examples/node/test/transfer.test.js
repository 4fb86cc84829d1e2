const assert = require('node:assert/strict');
const { test } = require('node:test');
const { balances, transfer } = require('../bank');
const { pool } = require('../fixture');

// Both tests need Alice's initial balance, which the reset restores.
test('moves the whole balance', async () => {
  assert.equal(await transfer(pool, 'alice', 'bob', 100), 1);
  assert.deepEqual(await balances(pool), { alice: 0, bob: 100 });
});

test('moves a part of the balance', async () => {
  assert.equal(await transfer(pool, 'alice', 'bob', 30), 1);
  assert.deepEqual(await balances(pool), { alice: 70, bob: 30 });
});
