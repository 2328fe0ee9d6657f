// evidenced.R and evidenced.py copy what a script read exactly, and replace its output whole or not at all.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { describe, test } from 'node:test';
import { parseRecords } from '../http/support/csv.js';
import { skip } from './r.js';
import { Folder } from './script_folder.js';

const DATA = [
  'study_id,study,country,dose,unread',
  '1,"Müller ""Jr"", 2001",NA,0.10,a',
  '2,王 2002,,1e-05,b',
  '3,007," two\r\nlines ",,c',
  '',
].join('\r\n');

function folderWith(scripts: Record<string, string>): Folder {
  const functions = ['evidenced.R', 'evidenced.py'].map((name) => [
    name,
    readFileSync(`src/synthesis/formats/script/folder/${name}`),
  ]);
  return new Folder({ ...Object.fromEntries(functions), 'data/rows.csv': DATA, ...scripts });
}

const LANGUAGES = [
  {
    program: 'Rscript',
    script: 'analysis.R',
    start: 'source("evidenced.R"); rm(list = ls()); setwd(tempdir())\n',
    reads: `d <- ev_data("rows", "country"); doses <- ev_data("rows", "dose")$dose
      stopifnot(identical(d$country[1:2], c("NA", "")), identical(doses, c(0.1, 1e-05, NA)), d$study[3] == "007")\n`,
    misreads: 'ev_data("rows", "does")',
    showsAll: 'd <- ev_data("rows"); ev_save(tables = list(all = d))',
    saves: (terms: string[], table = 'Doses') =>
      `ev_save(data.frame(term = c("${terms.join('", "')}"), estimate = 1 / 3), list("${table}" = data.frame(Name = "é", Mean = 2 / 3)))`,
  },
  {
    program: 'python3',
    script: 'analysis.py',
    start: 'import os, tempfile\nfrom evidenced import *\nos.chdir(tempfile.gettempdir())\n',
    reads: `d = ev_data("rows", ["country"]); doses = [row["dose"] for row in ev_data("rows", ["dose"])]
assert [row["country"] for row in d[:2]] == ["NA", ""] and doses == [0.1, 1e-05, None] and d[2]["study"] == "007"\n`,
    misreads: 'ev_data("rows", ["does"])',
    showsAll: 'ev_save(tables={"all": ev_data("rows")})',
    saves: (terms: string[], table = 'Doses') =>
      `ev_save([{"term": term, "estimate": 1 / 3} for term in ${JSON.stringify(terms)}], {"${table}": [{"Name": "é", "Mean": 2 / 3}]})`,
  },
];

for (const { program, script, start, reads, misreads, showsAll, saves } of LANGUAGES)
  describe(`the functions of ${script}`, { skip, concurrency: 2 }, () => {
    for (const locale of ['C.UTF-8', 'C'])
      test(`copy the cells that were read, in the locale ${locale}`, async () => {
        const folder = folderWith({ [script]: start + reads + saves(['Größe']) });
        await folder.run(program, script, { LC_ALL: locale });
        assert.deepEqual(
          [...folder.output().keys()],
          ['read/rows.csv', `scripts/${script}`, 'tables/Doses.csv', 'values.csv'],
        );
        assert.deepEqual(
          parseRecords(folder.read('output/read/rows.csv')),
          parseRecords(DATA).map(({ study_id, study, country, dose }) => ({ study_id, study, country, dose })),
        );
        const [{ term, estimate }] = parseRecords(folder.read('output/values.csv')) as [Record<string, string>];
        assert.deepEqual([term, estimate], ['Größe', '0.333333333333333']);
        assert.deepEqual(parseRecords(folder.read('output/tables/Doses.csv')), [{ Name: 'é', Mean: '0.667' }]);
      });

    test('keep the last output if a run fails, and leave none of it after the next', async () => {
      const folder = folderWith({ [script]: start + reads + saves(['First']) });
      const run = (code: string) => (folder.write(script, start + code), folder.run(program, script));
      await folder.run(program, script);
      const first = folder.output();
      await assert.rejects(run(reads + saves(['Twice', 'Twice'])), /The term "Twice" is repeated/);
      await assert.rejects(run(reads + saves(['Second'], 'mg/kg')), /The name "mg\/kg".* cannot be a file's/);
      await assert.rejects(run(saves(['Second'])), /Read the data with ev_data/);
      await assert.rejects(run(misreads), /has no column does. It has: study_id, study, country, dose/);
      assert.deepEqual(folder.output(), first);
      await run(reads + saves(['Second'], 'Other'));
      assert.deepEqual(
        [...folder.output().keys()].filter((path) => path.startsWith('tables/')),
        ['tables/Other.csv'],
      );
      assert.deepEqual(
        readdirSync(folder.path).filter((name) => name.startsWith('output')),
        ['output'],
      );
    });

    test('give text without its guard against formulas, and copy all of a file as it is', async () => {
      const texts = {
        "'+/+": '+/+',
        "''-/-": "'-/-",
        "'-5": "'-5",
        "a;'=b": 'a;=b',
        "'＝é": '＝é',
        "'t Hart": "'t Hart",
      };
      const data = ['study_id,study,all_columns', ...Object.keys(texts).map((text) => `a,${text},`)].join('\n');
      const folder = folderWith({ [script]: start + showsAll, 'data/rows.csv': data });
      await folder.run(program, script, { LC_ALL: 'C' });
      assert.deepEqual(
        parseRecords(folder.read('output/tables/all.csv')),
        Object.values(texts).map((study) => ({ study_id: 'a', study })),
      );
      assert.deepEqual(parseRecords(folder.read('output/read/rows.csv')), parseRecords(data));
    });

    test('store scripts with their subfolders, but no packages and no earlier output', async () => {
      const foreign = [
        'renv/activate.R',
        'env/pyvenv.cfg',
        'env/a.py',
        '.git/a.py',
        'output/read/a.csv',
        'output/scripts/a.R',
      ];
      const own = { [script]: start + showsAll, 'R/fit/helpers.R': 'a <- 1', 'lib/__init__.py': '' };
      const folder = folderWith({ ...own, ...Object.fromEntries(foreign.map((path) => [path, 'a'])) });
      await folder.run(program, script);
      const stored = [...folder.output()].filter(([path, bytes]) => path.startsWith('scripts/') && bytes.length > 0);
      assert.deepEqual(
        stored.map(([path]) => path),
        Object.keys(own)
          .sort()
          .map((path) => `scripts/${path}`),
      );
    });

    test('refuse data that Excel saved with semicolons', async () => {
      const folder = folderWith({ [script]: start + reads, 'data/rows.csv': 'study_id;study\r\n1;A\r\n' });
      await assert.rejects(folder.run(program, script), /was changed, perhaps by Excel/);
    });
  });

test('in one session of R, nothing is saved until replaced data are read again', { skip }, async () => {
  const folder = folderWith({
    'data/other.csv': DATA,
    'analysis.R': `source("evidenced.R"); a <- ev_data("rows", "dose"); b <- ev_data("other", "dose")
      writeLines(c("study_id,study,dose", "9,New,5"), "data/rows.csv")
      stopifnot(grepl("changed after it was read", try(ev_data("rows"), silent = TRUE)))
      source("evidenced.R"); source("evidenced.R")
      stopifnot(grepl("data/rows.csv was replaced", try(ev_save(), silent = TRUE)))
      a <- ev_data("rows"); ev_save()`,
  });
  await folder.run();
  const studyCount = (name: string) => parseRecords(folder.read(`output/read/${name}.csv`)).length;
  assert.deepEqual([studyCount('rows'), studyCount('other')], [1, 3]);
});
