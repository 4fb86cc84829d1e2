const MAX_ATTEMPTS = 5;

// Moves money between two accounts, and returns the number of attempts. DSQL reports a conflict as 40001 at COMMIT.
async function transfer(pool, from, to, amount) {
  for (let attempt = 1; ; attempt++) {
    const client = await pool.connect();
    try {
      await client.query('begin');
      await client.query('update account set balance = balance - $2 where name = $1', [from, amount]);
      await client.query('update account set balance = balance + $2 where name = $1', [to, amount]);
      await client.query('commit');
      return attempt;
    } catch (error) {
      await client.query('rollback');
      if (error.code !== '40001' || attempt === MAX_ATTEMPTS) throw error;
    } finally {
      client.release();
    }
  }
}

async function balances(pool) {
  const { rows } = await pool.query('select name, balance from account');
  return Object.fromEntries(rows.map((row) => [row.name, row.balance]));
}

module.exports = { transfer, balances };
