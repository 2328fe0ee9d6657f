import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, before, test } from 'node:test';
import { Daemon } from '../http/support/daemon.js';
import { exposed, wrong, type Known } from './support/promql.js';
import { run, text, tool, without, yaml } from './support/tools.js';

type Rule = { alert: string; expr: string };
const rules: Rule[] = yaml('deploy/alerts.yaml').groups.flatMap((group: any) => group.rules);
const dashboard = JSON.parse(text('deploy/grafana/evidenced.json'));

const fresh = mkdtempSync(join(tmpdir(), 'evidenced-alerts-'));
let daemon: Daemon, known: Known;
before(async () => {
  daemon = await Daemon.start();
  await fetch(`${daemon.api}/v1/projects`, { headers: { Authorization: 'Bearer none' } }); // a labelled series shows once something was counted in it
  const { paths } = yaml('api/openapi.yaml');
  const operations = Object.values<any>(paths).flatMap(path => Object.values<any>(path));
  known = {
    metrics: exposed(await (await fetch(`${daemon.admin}/metrics`)).text()),
    values: {
      command: new Set(operations.map(operation => operation['x-command'])),
      outcome: new Set(['OK', ...operations.flatMap(operation => operation['x-outcomes'] ?? [])]),
    },
  };
});
after(async () => {
  await daemon.done();
  rmSync(fresh, { recursive: true, force: true });
});

test('alerts name only what /metrics prints', () => {
  for (const { alert, expr } of rules) assert.deepEqual(wrong(expr, known), [], alert);
});

test('docs/operating/operating.md says what to do about each alert', () => {
  const told = [...text('docs/operating/operating.md').matchAll(/`(Evidenced[A-Z]\w+)`/g)].map(([, name]) => name);
  assert.deepEqual([...new Set(told)].sort(), rules.map(rule => rule.alert).sort());
});

test('the dashboard names only what /metrics prints', () => {
  const asked = [...dashboard.panels.flatMap((panel: any) => panel.targets.map((target: any) => target.expr)),
    ...dashboard.templating.list.filter((one: any) => one.type === 'query').map((one: any) => /^label_values\((.*), \w+\)$/.exec(one.query)![1])];
  assert.ok(asked.length > dashboard.panels.length);
  for (const expression of asked) assert.deepEqual(wrong(expression.replaceAll('$__rate_interval', '5m'), known), [], expression);
});

test('a metric, a label and an outcome that are not there are noticed', () => {
  assert.deepEqual(wrong('rate(evidenced_request_total[5m])', known), ['there is no evidenced_request_total']);
  assert.match(wrong('evidenced_ready{command="Save"}', known)[0]!, /no label command/);
  assert.deepEqual(wrong('evidenced_requests_total{outcome=~"Busy|Bizzy"}', known), ['no outcome is Bizzy']);
  assert.match(wrong('sum(evidenced_ready', known)[0]!, /no PromQL/);
});

test('no panel lies over another', () => {
  const places = dashboard.panels.map((panel: any) => panel.gridPos);
  const apart = (a: any, b: any) => a.x + a.w <= b.x || b.x + b.w <= a.x || a.y + a.h <= b.y || b.y + b.h <= a.y;
  places.forEach((place: any, i: number) => assert.ok(places.slice(0, i).every((other: any) => apart(place, other)) && place.x + place.w <= 24));
});

// A series a minute, as promtool writes them: `a+bxn` is a, and n times b more. All is well:
const calm: Record<string, string> = {
  'evidenced_ready': '1x120', 'process_start_time_seconds': '1000x120', 'evidenced_store_recoveries_total': '2x120',
  'evidenced_store_free_bytes': '84000000000x120', 'evidenced_operations_stuck': '0x120', 'evidenced_clock_drift_total': '3x120',
  'evidenced_log_lines_dropped_total': '0x120', 'evidenced_may_write': '1x120', 'evidenced_requests_total{command="Save",outcome="OK"}': '0+600x120',
  'evidenced_requests_total{command="Save",outcome="StaleBase"}': '0+90x120', 'evidenced_requests_total{command="Save",outcome="Busy"}': '0+6x120',
  'evidenced_request_duration_seconds_bucket{command="Save",le="0.1"}': '0+600x120',
  'evidenced_request_duration_seconds_bucket{command="Save",le="5"}': '0+600x120',
  'evidenced_request_duration_seconds_bucket{command="Save",le="+Inf"}': '0+600x120',
  'evidenced_unready_total': '5x120',
  'evidenced_store_commit_duration_seconds_bucket{le="0.5"}': '0+590x120',
  'evidenced_store_commit_duration_seconds_bucket{le="2"}': '0+600x120',
  'evidenced_store_commit_duration_seconds_bucket{le="+Inf"}': '0+600x120',
};

/** These series of fast commits and of all commits. The others take up to 2 s. */
const commits = (fast: string, all: string) => ({
  'evidenced_store_commit_duration_seconds_bucket{le="0.5"}': fast,
  'evidenced_store_commit_duration_seconds_bucket{le="2"}': all,
  'evidenced_store_commit_duration_seconds_bucket{le="+Inf"}': all,
});

/** After two hours, with these series instead. */
const stories: { when: string; series: Record<string, string>; fire: string[] }[] = [
  { when: 'all is well', series: {}, fire: [] },
  { when: 'the store is in other processes', series: { 'evidenced_store_free_bytes': '0x120' }, fire: [] },
  { when: 'no daemon is there', series: Object.fromEntries(Object.keys(calm).map(name => [name, '_x120'])), fire: ['EvidencedGone'] },
  { when: 'the only daemon of one job is gone, and another job is scraped too', series: { 'evidenced_ready': '1x100 stale', 'evidenced_ready{job="staging"}': '1x120' }, fire: ['EvidencedNotServing'] },
  { when: 'it ends again and again before it is ready', series: { 'evidenced_ready': `1x90 ${'0 stale _x2 '.repeat(8)}`.trim() }, fire: ['EvidencedNotServing'] },
  { when: 'one of three is gone', series: { 'evidenced_ready{instance="two"}': '1x120', 'evidenced_ready{instance="three"}': '1x90 stale' }, fire: ['EvidencedFewer'] },
  { when: 'they were replaced one after another', series: { 'evidenced_ready': '1x100 stale', 'evidenced_ready{instance="two"}': '_x99 1x20' }, fire: [] },
  { when: 'the only daemon is not ready', series: { 'evidenced_ready': '1x100 0x20' }, fire: ['EvidencedNotReady', 'EvidencedNotServing'] },
  { when: 'one of two is not ready', series: { 'evidenced_ready{instance="two"}': '0x120' }, fire: ['EvidencedNotReady'] },
  { when: 'it loses its readiness between scrapes, again and again', series: { 'evidenced_unready_total': '0x110 1+1x9' }, fire: ['EvidencedReadinessFlickers'] },
  { when: 'it lost its readiness twice in one failover', series: { 'evidenced_unready_total': '0x110 2x10' }, fire: [] },
  { when: 'it is started again and again', series: { 'process_start_time_seconds': '1000x100 1000+60x20' }, fire: ['EvidencedRestarts'] },
  { when: 'a record cannot be read, for the first time', series: { 'evidenced_requests_total{command="Save",outcome="StoreCorrupt"}': '_x118 1x2' }, fire: ['EvidencedCorrupt'] },
  { when: 'a sync failed', series: { 'evidenced_store_recoveries_total': '2x100 3x20' }, fire: ['EvidencedDiskFails'] },
  { when: 'a check found damage', series: { 'evidenced_integrity_projects{state="failed"}': '1x120' }, fire: ['EvidencedIntegrityFailed'] },
  { when: 'a file is damaged', series: { 'evidenced_store_damaged_files': '1x120' }, fire: ['EvidencedFilesDamaged'] },
  { when: 'a backup failed', series: { 'evidenced_backup_last_success_timestamp_seconds': '1x120', 'evidenced_backup_last_failure_timestamp_seconds': '0x60 3600x60' }, fire: ['EvidencedBackupFailed'] },
  { when: 'no backup was ever made', series: { 'evidenced_backup_last_success_timestamp_seconds': '0x120' }, fire: ['EvidencedBackupMissing'] },
  { when: 'MongoDB has its own backups', series: { 'evidenced_backup_last_success_timestamp_seconds': '0x120', 'evidenced_store_free_bytes': '0x120' }, fire: [] },
  { when: 'backups have stopped', series: { 'evidenced_backup_last_success_timestamp_seconds': '-200000x120' }, fire: ['EvidencedBackupOld'] },
  { when: 'an erasure is not purged', series: { 'evidenced_store_purge_oldest_seconds': '0+60x120' }, fire: ['EvidencedPurgeOverdue'] },
  { when: 'a restored project stays read-only', series: { 'evidenced_integrity_projects{state="read_only"}': '1x120' }, fire: ['EvidencedReadOnly'] },
  { when: 'access is not confirmed after a restore', series: { 'evidenced_restore_unconfirmed{access="open"}': '1x120' }, fire: ['EvidencedRestoreUnconfirmed'] },
  { when: 'background work is late', series: { 'evidenced_integrity_projects{state="overdue"}': '1x120' }, fire: ['EvidencedWorkOverdue'] },
  { when: 'the disk fills', series: { 'evidenced_store_free_bytes': '84000000000-100000000x120' }, fire: ['EvidencedDiskFills'] },
  { when: 'an operation is stuck', series: { 'evidenced_operations_stuck': '1x120' }, fire: ['EvidencedOperationStuck'] },
  { when: 'a bulk update is quarantined', series: { 'evidenced_operations_quarantined': '1x120' }, fire: ['EvidencedBulkUpdateQuarantined'] },
  { when: 'only the database clock is off', series: { 'evidenced_clock_skew_seconds': '5x120', 'evidenced_clock_skew_seconds{instance="two"}': '5.2x120' }, fire: [] },
  { when: 'clocks differ by 300 ms', series: { 'evidenced_clock_skew_seconds': '0x120', 'evidenced_clock_skew_seconds{instance="two"}': '0.3x120' }, fire: ['EvidencedClockSkew'] },
  { when: 'clocks differ by two seconds', series: { 'evidenced_clock_skew_seconds': '0x120', 'evidenced_clock_skew_seconds{instance="two"}': '2x120' }, fire: ['EvidencedClockSkew', 'EvidencedClockSkewCritical'] },
  { when: 'the database clocks of two namespaces differ', series: { 'evidenced_clock_skew_seconds': '0x120', 'evidenced_clock_skew_seconds{namespace="trial"}': '5x120' }, fire: [] },
  { when: 'a daemon of the same name starts in another namespace', series: { 'evidenced_may_write{namespace="trial"}': '0x120' }, fire: [] },
  { when: 'the clock is behind', series: { 'evidenced_clock_drift_total': '3x115 4x5' }, fire: ['EvidencedClockBehind'] },
  { when: 'the clock jumped once', series: { 'evidenced_clock_steps_total': '0x100 1x20', 'evidenced_clock_step_seconds': '0x120' }, fire: [] },
  { when: 'the clock keeps jumping', series: { 'evidenced_clock_steps_total': '0+1x120' }, fire: ['EvidencedClockJumped'] },
  { when: 'a jump is rejected', series: { 'evidenced_clock_step_seconds': '0x100 -7200x20' }, fire: ['EvidencedClockJumped'] },
  { when: 'an older version is still at work', series: { 'evidenced_may_write': '1x90 0x30' }, fire: ['EvidencedHeldBack'] },
  { when: 'an upgrade was held an hour ago', series: { 'evidenced_activation_held_timestamp_seconds': '3600x120' }, fire: [] },
  { when: 'an upgrade was held weeks ago', series: { 'evidenced_activation_held_timestamp_seconds': '-2000000x120' }, fire: ['EvidencedUpgradeHeld'] },
  { when: 'the store is away for every twentieth call', series: { 'evidenced_requests_total{command="Save",outcome="StoreUnavailable"}': '0+30x120' }, fire: ['EvidencedFails'] },
  { when: 'a tenth is turned away', series: { 'evidenced_requests_total{command="Save",outcome="RetryableConflict"}': '0+80x120' }, fire: ['EvidencedBusy'] },
  { when: 'memory stays short', series: { 'evidenced_memory_refusals_total': '0+5x120' }, fire: ['EvidencedMemoryShort'] },
  { when: 'saves take seconds', series: { 'evidenced_request_duration_seconds_bucket{command="Save",le="0.1"}': '0+500x120' }, fire: ['EvidencedSlow'] },
  { when: 'every commit has been slow for a quarter of an hour', series: commits('0+60x105 6300x15', '0+60x120'), fire: ['EvidencedStoreSlow'] },
  { when: 'the only commit of a quiet daemon was slow', series: commits('0x120', '0x116 1x4'), fire: [] },
  { when: 'tokens expire', series: { 'evidenced_tokens_rejected_total{reason="expired"}': '0+5x120' }, fire: [] },
  { when: 'tokens name an unknown key', series: { 'evidenced_tokens_rejected_total{reason="key_unknown"}': '0+5x120' }, fire: ['EvidencedTokensRejected'] },
  { when: 'the identity provider is down', series: { 'evidenced_key_refresh_failures_total': '0+4x120' }, fire: ['EvidencedKeysStale'] },
  { when: 'the log is not taken', series: { 'evidenced_log_lines_dropped_total': '0x115 7x5' }, fire: ['EvidencedLogLost'] },
];

/** Everything is scraped from one instance of one job, unless the series says another. */
const placed = (series: string) => {
  const [, name, labels = ''] = /^(\w+)(?:\{(.*)\})?$/.exec(series)!;
  const usual = ['namespace="review"', 'job="evidenced"', 'instance="one"'].filter(label => !labels.includes(label.split('"', 1)[0]!));
  return `${name}{${[...usual, ...labels === '' ? [] : [labels]].join()}}`;
};

test('each alert fires when it should, and then alone', { skip: without(tool('promtool')) }, () => {
  const tests = stories.map(({ when, series, fire }) => ({
    name: when,
    interval: '1m',
    input_series: Object.entries({ ...calm, ...series }).map(([name, values]) => ({ series: placed(name), values })),
    promql_expr_test: [{
      expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: '2h',
      exp_samples: fire.map(alert => ({ labels: `{alertname="${alert}"}`, value: 1 })),
    }],
  }));
  const file = join(fresh, 'stories.json');
  writeFileSync(file, JSON.stringify({ rule_files: [resolve('deploy/alerts.yaml')], evaluation_interval: '1m', tests }));
  const { status, stdout, stderr } = run(tool('promtool'), ['test', 'rules', file]);
  assert.equal(status, 0, stdout + stderr);
  assert.deepEqual([...new Set(stories.flatMap(story => story.fire))].sort(), rules.map(rule => rule.alert).sort());
});
