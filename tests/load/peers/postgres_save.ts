// One Save as prepared SQL statements in one transaction. The study's row is locked first, so Saves never conflict.
import { randomUUID } from 'node:crypto';
import pg, { type PoolClient, type QueryResultRow } from 'pg';
import { PROJECT, questionKey, receiptOf, refusal, STAGE, type Save, type Saver } from './save.js';

const SQL = {
  study: 'select version, summary from study where id = $1 and project_id = $2 for update',
  ledger: 'select receipt from command where project_id = $1 and command_id = $2',
  member: 'select role from member where project_id = $1 and user_id = $2',
  form: 'select version, questions from form_head where project_id = $1',
  stage: 'select form_version, state from stage_head where project_id = $1 and stage_id = $2',
  session: 'select study_id, user_id, version, state from session_head where id = $1',
  heads: 'select question, revision_id from answer_head where session_id = $1 and question = any($2)',
  updateStudy: 'update study set version = version + 1, summary = $2 where id = $1',
  insertCommand: 'insert into command values ($1, $2, $3, $4)',
  insertVersion: 'insert into session_version values ($1, $2, $3, $4, $5, $6)',
  insertPins:
    'insert into pin_map select session_id, $2, pins || $4::jsonb from pin_map where session_id = $1 and version = $3',
  insertRevisions: `insert into answer_revision
    select r.id, $1, r.question, $2, r.previous, $3, $4, $5, r.answer
      from jsonb_to_recordset($6::jsonb) r(id uuid, question int, previous uuid, answer jsonb)`,
  upsertHeads: `insert into answer_head
    select $1, r.question, $2, r.id, r.answer from jsonb_to_recordset($3::jsonb) r(id uuid, question int, answer jsonb)
    on conflict (session_id, question) do update
      set version = excluded.version, revision_id = excluded.revision_id, answer = excluded.answer`,
  updateSession: 'update session_head set version = $2, updated_at = $3 where id = $1',
};

async function transact(client: PoolClient, request: Save): Promise<object> {
  const { commandId, studyId, sessionId, userId, formVersion, answers } = request;
  const run = async (name: keyof typeof SQL, ...values: unknown[]): Promise<QueryResultRow[]> =>
    (await client.query({ name, text: SQL[name], values })).rows;

  const [study] = await run('study', studyId, PROJECT);
  if (!study) throw refusal(404, 'no such study');
  // Read under the lock, so that a concurrent duplicate waits and then replays.
  const [earlier] = await run('ledger', PROJECT, commandId);
  if (earlier) return earlier.receipt;
  const [member] = await run('member', PROJECT, userId);
  const [form] = await run('form', PROJECT);
  const [stage] = await run('stage', PROJECT, STAGE);
  const [session] = await run('session', sessionId);
  if (!member || !session || Number(session.study_id) !== studyId || Number(session.user_id) !== userId)
    throw refusal(403, 'forbidden');
  if (stage?.state !== 'open' || session.state !== 'open') throw refusal(409, 'closed');
  if (form?.version !== formVersion || stage.form_version !== formVersion) throw refusal(409, 'outdated form');
  if (answers.some(({ question }) => question > form.questions)) throw refusal(400, 'no such question');
  const heads = new Map(
    (
      await run(
        'heads',
        sessionId,
        answers.map((one) => one.question),
      )
    ).map((row) => [row.question, row.revision_id]),
  );

  const now = new Date(),
    version = session.version + 1,
    pins: Record<string, string> = {};
  const revisions = answers.map(({ question, answer }) => ({
    id: randomUUID(),
    question,
    previous: heads.get(question) ?? null,
    answer,
  }));
  for (const { id, question } of revisions) {
    const name = questionKey(question);
    pins[name] = id.slice(0, 8);
    study.summary.questions[name] = { s: 'open', r: pins[name] };
  }
  const receipt = receiptOf(request, {
    version,
    studyVersion: Number(study.version) + 1,
    savedAt: now,
    answers: revisions.map(({ id, question }) => ({ question, revision: id })),
  });
  const changes = revisions.map(({ id, question, previous }) => ({ q: question, to: id, from: previous })),
    rows = JSON.stringify(revisions);

  await run('updateStudy', studyId, study.summary);
  await run('insertCommand', PROJECT, commandId, now, receipt);
  await run('insertVersion', sessionId, version, commandId, userId, now, JSON.stringify(changes));
  await run('insertPins', sessionId, version, session.version, pins);
  await run('insertRevisions', sessionId, version, commandId, userId, now, rows);
  await run('upsertHeads', sessionId, version, rows);
  await run('updateSession', sessionId, version, now);
  return receipt;
}

/** PGHOST, PGUSER and PGDATABASE name the database. */
export function postgresSaver(): Saver {
  const pool = new pg.Pool({ max: 10 });
  return async (request) => {
    const client = await pool.connect();
    try {
      await client.query('begin');
      const receipt = await transact(client, request);
      await client.query('commit');
      return receipt;
    } catch (error) {
      await client.query('rollback');
      throw error;
    } finally {
      client.release();
    }
  };
}
