// What an import keeps besides the citation: types, language, headings, other fields and notices.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { bulkUpdate, undoUpdate } from './support/bulk.js';
import type { Caller, Schemas } from './support/caller.js';
import { Daemon } from './support/daemon.js';
import { deleteProject, dump, load } from './support/dump.js';
import { merge, read, split } from './support/merging.js';
import { importText, risOf, studiesOf } from './support/references.js';
import { Review } from './support/review.js';
import { body, Screening } from './support/screening.js';
import { verified } from './support/upgrade.js';

let daemon: Daemon;
before(async () => {
  daemon = await Daemon.start();
});
after(() => daemon.done());

async function imported(...files: string[]): Promise<Review> {
  const review = await Review.create(daemon);
  for (const file of files) await importText(review, file);
  return review;
}

const first = async (review: Review) => (await studiesOf(review))[0] as Schemas['StudyView'];
const undo = (review: Review, { id }: { id: string }) => body(review.admin.finish(`${review.path}/imports/${id}/undo`));
const others = async (review: Review, caller: Caller = review.admin): Promise<Schemas['OtherField'][]> =>
  (await body(caller.get(`${review.path}/studies/${(await first(review)).id}/citations`))).items.at(-1).otherFields ??
  [];
const ris = (lines: string) => `TY  - JOUR\nTI  - Honey\n${lines}\nER  - \n`;
const pubmedXml = (pmid: number, article: string, rest: string) =>
  `<PubmedArticleSet><PubmedArticle><MedlineCitation><PMID>${pmid}</PMID><Article>${article}</Article>${rest}</MedlineCitation></PubmedArticle></PubmedArticleSet>`;

// Each is a German letter with the keyword "cough". Those with the word Adult have it as a heading.
const formats = {
  ris: ris('M3  - Letter\nLA  - ger\nSN  - 1234-5678\nKW  - cough\nMH  - Adult'),
  pubmed: 'PMID- 7\nIS  - 1234-5678\nTI  - Honey\nLA  - ger\nPT  - Letter\nMH  - Adult\nOT  - cough\n',
  ovid: '<1>\nUI  - 7\nTI  - Honey\nMH  - Adult\nKW  - cough\nIS  - 1234-5678\nPT  - Letter\nLG  - German\n',
  ovidLabelled:
    '<1>\nTitle\n  Honey\nMeSH Subject Headings\n  Adult\nKeyword Heading\n  cough\nISSN Print\n  1234-5678\nPublication Type\n  Letter\nLanguage\n  German\n',
  webOfScience: 'PT J\nTI Honey\nLA German\nDT Letter\nDE cough\nID Adult\nSN 1234-5678\nER\n',
  endnote: '%0 Journal Article\n%T Honey\n%9 Letter\n%G de\n%@ 1234-5678\n%K cough\n',
  scopus:
    'Title,Author Keywords,Index Keywords,ISSN,Language of Original Document,Document Type\nHoney,cough,Adult,1234-5678,German,Letter\n',
  bibtex:
    '@article{a, title={Honey}, author_keywords={cough}, keywords={Adult}, issn={1234-5678}, language={german}, type={Letter}}',
  csl: '[{"type":"article-journal","title":"Honey","genre":"Letter","language":"de-CH","ISSN":"1234-5678","keyword":"cough"}]',
  endnoteXml:
    '<xml><records><record><titles><title>Honey</title></titles><keywords><keyword>cough</keyword></keywords><isbn>1234-5678</isbn><work-type>Letter</work-type><language>deu</language></record></records></xml>',
  ebsco:
    '<records><rec><header><controlInfo><jinfo><issn>1234-5678</issn></jinfo><artinfo><tig><atl>Honey</atl></tig><su>Adult</su><keyword>cough</keyword><doctype>Letter</doctype></artinfo><language>German</language></controlInfo></header></rec></records>',
  pubmedXml: pubmedXml(
    7,
    '<Journal><ISSN>1234-5678</ISSN></Journal><ArticleTitle>Honey</ArticleTitle><Language>ger</Language><PublicationTypeList><PublicationType>Letter</PublicationType></PublicationTypeList>',
    '<MeshHeadingList><MeshHeading><DescriptorName>Adult</DescriptorName></MeshHeading></MeshHeadingList><KeywordList><Keyword>cough</Keyword></KeywordList>',
  ),
};

for (const [name, file] of Object.entries(formats))
  test(`${name} gives the type, language, headings and ISSN, and so does its RIS export`, async () => {
    const source = await imported(file);
    for (const review of [source, await imported(await risOf(source))]) {
      const study = await first(review),
        fields = await others(review);
      assert.deepEqual(
        [study.publicationTypes, study.language, study.authorKeywords ?? study.keywords],
        ['Letter', 'German', 'cough'],
      );
      assert.equal(study.headings, file.includes('Adult') ? 'Adult' : undefined);
      assert.equal(fields.find(({ kind }) => kind === 'issn')?.value, '1234-5678');
      assert.doesNotMatch(JSON.stringify(fields), /Honey|cough|Adult|Letter/);
    }
  });

test('Emtree terms are split, and what is no type or language is left out', async () => {
  const embase = await first(
    await imported(
      'Title,Emtree Drug Index Terms (Major Focus),Emtree Medical Index Terms\nHoney,"honey (drug therapy, oral),1,4 dioxane","adult, cough"\n',
    ),
  );
  assert.equal(embase.headings, 'honey (drug therapy, oral); 1,4 dioxane; adult; cough');
  const study = await first(await imported(ris('M3  - Cancer [3293]\nM3  - doi: 10.5555/honey\nLA  - undefined')));
  assert.deepEqual([study.publicationTypes, study.language], [undefined, undefined]);
});

const TAGS = [
  'M3  - Letter',
  'LA  - English; French',
  'SN  - 1234-5678',
  'SN  - 8765-4321',
  'AN  - L2001',
  'N1  - Cited by 3',
  'N1  - RAYYAN-INCLUSION: {"Ada"=>"Excluded"}',
];
const tagsOf = (text: string) => text.split('\r\n').filter((line) => /^(M3|LA|SN|AN|N1)/.test(line));

test('RIS gives its tags back, also on a second round', async () => {
  const exported = await risOf(await imported(ris(TAGS.join('\n'))));
  assert.deepEqual(tagsOf(exported), TAGS);
  assert.deepEqual(tagsOf(await risOf(await imported(exported))), TAGS);
});

test('a reviewer gets no field that may hold a decision', async () => {
  for (const file of [
    ris(
      'SN  - 1234-5678\nN1  - Retraction in: Cough. 2022 | RAYYAN-INCLUSION: {"Ada"=>"Excluded"}\nC1  - Excluded\nLB  - Excluded',
    ),
    'title,abstract,issn,Ada,notes,summary\nHoney,Sweet,1234-5678,Excluded,Excluded,Excluded\n',
  ]) {
    const review = await imported(file),
      ben = await review.member('reviewer');
    assert.equal((await others(review)).length, 4);
    assert.deepEqual(
      (await others(review, ben)).map(({ value }) => value),
      ['1234-5678'],
    );
    for (const path of ['studies', 'exports/study-list.ris', 'exports/references.ris', 'missing-full-texts.ris'])
      assert.doesNotMatch((await ben.get(`${review.path}/${path}`)).text, /Excluded/, path);
    assert.match((await review.admin.get(`${review.path}/exports/study-list.ris`)).text, /Excluded/);
  }
});

test('a reconciler who also reviews gets the notes only after the study is screened', async () => {
  const review = await imported(ris('N1  - RAYYAN-INCLUSION: {"Ada"=>"Excluded"}')),
    { id } = await first(review);
  const screening = await Screening.add(review, { agreement: { mode: 'single' } }),
    ben = await review.member('reviewer', 'reconciler');
  const seen = (caller: Caller) =>
    Promise.all(
      [`studies/${id}/citations`, 'exports/study-list.ris', 'exports/references.ris'].map(async (path) =>
        (await caller.get(`${review.path}/${path}`)).text.includes('RAYYAN'),
      ),
    );
  assert.deepEqual(await seen(ben), [false, false, false]);
  assert.deepEqual(await seen(await review.member('reconciler')), [true, true, true]);
  await body(screening.decide(ben, id, 'include'));
  assert.deepEqual(await seen(ben), [true, true, false]);
});

test('votes that are stored in a retraction, as by release 0.4.0, are not shown', async () => {
  const review = await imported(),
    ben = await review.member('reviewer');
  await review.addStudies([
    { title: 'Honey', retraction: 'Retraction in: Cough. 2022 | RAYYAN-INCLUSION: {"Ada"=>"Excluded"}' },
  ]);
  for (const path of [
    'studies',
    `studies/${review.studies[0]}/citations`,
    'exports/study-list.ris',
    'exports/study-list.csv',
  ])
    assert.match((await ben.get(`${review.path}/${path}`)).text, /Retraction in: Cough\. 2022[",\r]/, path);
});

test('the longest fields are shortened to the limit, and an ignored column is not kept', async () => {
  const review = await Review.create(daemon),
    text = `title,References,Funding,issn,Phone\nHoney,${'é'.repeat(9000)},${'x'.repeat(5000)},1234-5678,555\n`;
  await body(
    review.admin.ask('POST', `${review.path}/imports?map=Phone%3Dignore`, {
      text,
      headers: { 'Content-Type': 'text/csv', Prefer: 'wait=30' },
    }),
  );
  assert.deepEqual(
    (await others(review)).map(({ value, shortened }) => [Buffer.byteLength(value), shortened]),
    [
      [3994, true],
      [3995, true],
      [9, undefined],
    ],
  );
});

test('a later record supplies the fields until its import is undone, and an earlier export keeps its bytes', async () => {
  const review = await imported(ris('DO  - 10.5555/honey')),
    bare = await risOf(review),
    { stamp } = await first(review);
  const one = await importText(review, ris('DO  - 10.5555/honey\nSN  - 1234-5678')),
    two = await importText(review, ris('DO  - 10.5555/honey\nSN  - 8765-4321\nLA  - eng'));
  assert.deepEqual(tagsOf(await risOf(review)), ['LA  - English', 'SN  - 1234-5678']);
  assert.equal(await risOf(review, `?asOf=${stamp}`), bare);
  await undo(review, one);
  assert.deepEqual(tagsOf(await risOf(review)), ['LA  - English', 'SN  - 8765-4321']);
  await undo(review, two);
  assert.equal(await risOf(review), bare);
  await verified(review);
});

test('DOIs are read from preprint links and plain columns, unless they are another work’s', async () => {
  for (const [column, cell, doi] of [
    [
      'url',
      'https://www.medrxiv.org/content/10.1101/2020.01.02.20000001v2.full.pdf+html',
      '10.1101/2020.01.02.20000001',
    ],
    ['url', 'https://biorxiv.org/content/10.1101/000001.abstract', '10.1101/000001'],
    ['url', 'https://www.techrxiv.org/doi/full/10.36227/techrxiv.1.v1', '10.36227/techrxiv.1.v1'],
    ['url', 'https://www.biorxiv.org/content/early/recent', undefined],
    ['doi_or_url', 'https://doi.org/10.5555/honey', '10.5555/honey'],
    ['Identifier', '10.5555/honey', '10.5555/honey'],
    ['Identifier', '10.5555/a; 10.5555/b', undefined],
    ['Dose', '10.5/20', undefined],
    ['Mean/SD', '10.1234/2.5', undefined],
    ['Cited DOI', '10.5555/other', undefined],
    ['doi,Other', ',10.5555/other', undefined],
  ])
    assert.equal((await first(await imported(`title,${column}\nHoney,${cell}\n`))).doi, doi, `${column}: ${cell}`);
});

const PAPER = 'PMID- 7\nTI  - Honey for coughs in young children\nLID - 10.5555/honey [doi]\n\n';
const notice = (line: string, pmid = 8) => `PMID- ${pmid}\nTI  - Notice\nJT  - Cough\nDP  - 2022\n${line}\n\n`;
const RETRACTION = notice('ROF - Cough. 2020 Feb;3(1):11-19. PMID: 7'),
  CITED = 'Notice: Cough. 2022. PMID: 8';

for (const [name, file, field] of [
  ['ROF', RETRACTION, 'retraction'],
  ['ROF with a DOI', notice('ROF - Cough. 2020;3:11. doi:\n      10.5555/HONEY.'), 'retraction'],
  ['ECF', notice('ECF - Cough. 2020;3:11. doi: 10.5555/honey. PMID: 7'), 'concern'],
  [
    'a note',
    'TY  - JOUR\nTI  - Notice\nN1  - Comment on: Cough. PMID: 5 Retraction of: Cough. 2020;3:11; PMID: 7\nER  - \n',
    'retraction',
  ],
  [
    'XML',
    pubmedXml(
      8,
      '<ArticleTitle>Notice</ArticleTitle>',
      '<CommentsCorrectionsList><CommentsCorrections RefType="RetractionOf"><RefSource>Cough</RefSource><PMID>7</PMID></CommentsCorrections></CommentsCorrectionsList>',
    ),
    'retraction',
  ],
] as const)
  test(`a notice in ${name} marks its paper in either order, until its import is undone`, async () => {
    for (const isFirst of [true, false]) {
      const review = await imported(...(isFirst ? [] : [PAPER])),
        operation = await importText(review, file);
      if (isFirst) await importText(review, PAPER);
      assert.match((await first(review))[field] ?? '', /^Notice: /);
      await verified(review);
      await undo(review, operation);
      assert.equal((await first(review))[field], undefined);
      await importText(review, PAPER);
      assert.equal((await first(review))[field], undefined);
      await verified(review);
    }
  });

test('a notice and its paper may be in one file, which can be undone whole', async () => {
  for (const file of [PAPER + RETRACTION, RETRACTION + PAPER]) {
    const review = await imported(),
      operation = await importText(review, file);
    assert.equal((await first(review)).retraction, CITED);
    await undo(review, operation);
    assert.deepEqual(await studiesOf(review), []);
  }
});

test('a paper stays retracted while any import says so', async () => {
  const own = `${PAPER.trim()}\nRIN - Cough. 2022\n`;
  for (const [undone, kept, text] of [
    [RETRACTION, RETRACTION, CITED],
    [own, RETRACTION, CITED],
    [RETRACTION, own, 'Cough. 2022'],
  ] as const) {
    const review = await imported(PAPER),
      operation = await importText(review, undone);
    await importText(review, kept);
    await undo(review, operation);
    assert.equal((await first(review)).retraction, text);
  }
});

test('a notice marks neither a commented paper nor the abstracts that share a DOI', async () => {
  const review = await imported(
    'title,doi,pmid\nHoney,10.5555/meeting,5\nMilk,10.5555/meeting,\n',
    'TY  - JOUR\nTI  - Notice\nN1  - Retraction of: Cough. doi: 10.5555/meeting. Comment on: Cough. PMID: 5\nER  - \n',
  );
  assert.deepEqual(
    (await studiesOf(review)).map(({ retracted }) => retracted),
    [undefined, undefined, true],
  );
});

test('a notice marks the study that its paper is merged into, and a split takes the mark along', async () => {
  const review = await imported(),
    marks = async () => (await studiesOf(review)).slice(0, -1).map(({ retraction }) => retraction);
  await review.addStudies([{ title: 'Honey', pmid: '7' }, { title: 'Milk' }]);
  await merge(review, review.studies[0]!, review.studies[1]!);
  await importText(review, RETRACTION);
  assert.deepEqual(await marks(), [CITED]);
  await split(review, review.studies[0]!);
  assert.deepEqual(await marks(), [CITED, undefined]);
  await verified(review);
});

test('a wrongly matched record takes its notice along when it is split off', async () => {
  const review = await imported('title,doi\nHoney for coughs in young children,10.5555/honey\n', PAPER, RETRACTION),
    { id } = await first(review);
  const citationId = (await read(review, `studies/${id}/citations`)).items[1].id;
  await body(review.admin.post(`${review.path}/citations/split`, { citationId }));
  assert.deepEqual(
    [(await read(review, `studies/${id}`)).retraction, (await read(review, `studies/${citationId}`)).retraction],
    [undefined, CITED],
  );
  await verified(review);
});

test('a study that gets its PMID by a correction gets the mark too', async () => {
  const review = await imported('title\nHoney\n', RETRACTION);
  await body(
    review.admin.post(`${review.path}/studies/${(await first(review)).id}/correction`, {
      metadataVersion: 0,
      set: { pmid: '7' },
    }),
  );
  assert.equal((await first(review)).retraction, CITED);
});

test('a study that gets its identifier by a bulk update gets the marks, until that is undone', async () => {
  const review = await imported('title\nHoney\n', RETRACTION, notice('ECF - Cough. doi: 10.5555/honey.', 9)),
    { id } = await first(review);
  const marks = () => first(review).then(({ retraction, concern }) => [retraction, concern]);
  const update = await bulkUpdate(review, ['studyId,pmid,doi', `${id},7,https://doi.org/10.5555/HONEY`]);
  assert.deepEqual(await marks(), [CITED, 'Notice: Cough. 2022. PMID: 9']);
  await verified(review);
  await undoUpdate(review, update.id);
  assert.deepEqual(await marks(), [undefined, undefined]);
  assert.equal((await bulkUpdate(review, ['studyId,pmid,retraction', `${id},7,<clear>`])).changed, 1);
  assert.deepEqual(await marks(), [undefined, undefined]);
});

test('a dump keeps other fields, and a notice that waits for its paper', async () => {
  const review = await imported(RETRACTION),
    fields = await others(review),
    file = dump(review);
  deleteProject(review);
  load(daemon, file, 0, '--keep-members');
  assert.deepEqual(await others(review), fields);
  assert.equal(fields[0]?.name, 'ROF');
  await review.addStudies([{ title: 'Honey', pmid: '7' }]);
  assert.equal((await first(review)).retraction, CITED);
});

test('an included study with an expression of concern is a finding', async () => {
  const review = await imported(`${PAPER.trim()}\nECI - Cough. 2021;4:1. PMID: 9\n`),
    study = await first(review);
  assert.deepEqual([study.concern, study.retracted], ['Cough. 2021;4:1. PMID: 9', undefined]);
  const screening = await Screening.add(review, { agreement: { mode: 'single' } });
  await body(screening.decide(await review.member('reviewer'), study.id, 'include'));
  assert.ok(
    (await read(review, 'checks')).findings.some(({ kind }: { kind: string }) => kind === 'expressionOfConcern'),
  );
});
