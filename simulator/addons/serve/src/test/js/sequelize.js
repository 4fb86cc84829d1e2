// An application that uses Sequelize. RealClientsTest runs it with the URLs of two regions and compares its output.
const { Sequelize, DataTypes } = require('sequelize');

function open(url) {
  const db = new Sequelize(url, { logging: false, dialectOptions: { clientMinMessages: 'ignore' } });
  const Owner = db.define('owner', {
    name: { type: DataTypes.STRING, unique: true },
    visits: DataTypes.INTEGER,
    profile: DataTypes.JSONB,
  });
  const Pet = db.define('pet', { born: DataTypes.DATEONLY }, { indexes: [{ fields: ['born'] }] });
  Owner.hasMany(Pet, { onDelete: 'CASCADE' });
  const value = async (sql) => (await db.query(`select ${sql} as value`, { plain: true })).value;
  const visit = (transaction) => Owner.increment('visits', { where: { name: 'a' }, transaction });
  return { db, Owner, Pet, value, visit };
}

const state = (promise) => promise.then(() => 'no error', (error) => (error.original ?? error).code);

async function main(east, west) {
  console.log('strict migration:', await state(east.db.sync()));
  await east.value("dsqlsim.allow('all')");
  await east.db.sync();
  await east.value("dsqlsim.enforce('all')");

  const pets = [{ born: '2020-01-01' }, { born: '2021-01-01' }];
  await east.Owner.create({ name: 'a', visits: 9, profile: { tags: ['x'] }, pets }, { include: east.Pet });
  await east.Owner.upsert({ name: 'a', visits: 0 }, { conflictFields: ['name'] });
  console.log('pets:', (await west.Owner.findOne({ include: west.Pet })).pets.length);
  console.log('duplicate:', await state(west.Owner.create({ name: 'a' })));

  console.log('real conflict:', await state(east.db.transaction(async (transaction) => {
    await east.visit(transaction);
    await west.visit();
  })));

  await east.value("dsqlsim.next_commit('conflict', 'any')");
  let attempts = 1;
  while (await state(east.db.transaction(east.visit)) === '40001') {
    attempts++;
  }
  console.log('attempts after a forced conflict:', attempts);

  await east.value("dsqlsim.next_commit('lose-reply', 'any')");
  await east.visit().catch(async () => console.log('lost reply:', await west.value('dsqlsim.last_outcome()')));
  console.log('visits:', (await east.Owner.findOne()).visits);

  await west.Owner.destroy({ where: {} });
  console.log('pets after the cascade:', await east.Pet.count());
  await Promise.all([east.db.close(), west.db.close()]);
}

console.warn = () => {}; // Sequelize warns about every COMMIT that fails.
main(...process.argv.slice(2).map(open));
