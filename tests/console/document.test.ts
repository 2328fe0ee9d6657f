// Check my document, with Word files as other programs write them.
import assert from 'node:assert/strict';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { Published } from '../http/support/versions.js';
import { audit, card, click, faults, MARKUP, sees } from './browser.js';
import { checked, chooseDocument, commentsOf } from './checked_document.js';
import { daemon, open, setUpStories, story } from './stories.js';
import { paragraphsOf, partOf } from './word_file.js';

setUpStories();

const OFFICE = 'http://schemas.openxmlformats.org';
const W = `xmlns:w="${OFFICE}/wordprocessingml/2006/main"`;
const BY_ADA = 'w:author="Ada" w:date="2026-01-01T00:00:00Z"';
const relationships = (targets: Record<string, string>) =>
  `<Relationships xmlns="${OFFICE}/package/2006/relationships">${Object.entries(targets)
    .map(
      ([type, to]) =>
        `<Relationship Id="${type}" Type="${OFFICE}/officeDocument/2006/relationships/${type}" Target="${to}"/>`,
    )
    .join('')}</Relationships>`;
const run = (text: string, format = '') => `<w:r><w:rPr>${format}</w:rPr><w:t xml:space="preserve">${text}</w:t></w:r>`;
const paragraph = (...runs: string[]) => `<w:p>${runs.join('')}</w:p>`;

const zipOf = (parts: Record<string, string | Uint8Array>) =>
  Buffer.from(
    zipSync(
      Object.fromEntries(
        Object.entries(parts).map(([name, part]) => [name, typeof part === 'string' ? strToU8(part) : part]),
      ),
    ),
  );

const wordFile = (body: string, more: Record<string, string | Uint8Array> = {}) =>
  zipOf({
    '[Content_Types].xml': `<Types xmlns="${OFFICE}/package/2006/content-types"><Override PartName="/word/document.xml" ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/></Types>`,
    '_rels/.rels': relationships({ officeDocument: '/word/document.xml' }),
    'word/document.xml': `<w:document ${W}><w:body>${body}</w:body></w:document>`,
    ...more,
  });

async function afterNewTrial() {
  const published = await Published.of(daemon, [30, 33, 36], { model: 'inverseVariance', name: `Pain ${MARKUP}` });
  await published.save('Submitted');
  await published.add(45);
  const page = await open(published.review.admin, `/projects/${published.review.project}/manuscript`);
  await click(page, 'Check my document');
  return { page, published };
}

story('old numbers get comments through tracked changes, tables and notes, and nothing else changes', async () => {
  const { page, published } = await afterNewTrial();
  const [{ id: version }] = (await published.get('versions')).items;
  const { results } = await published.get(`exports/values.json?version=${version}`);
  const total = results.find(({ kind }: { kind: string }) => kind === 'total');
  const [estimate, lower, upper] = [total.estimate, total.lower, total.upper].map((each) => Number(each).toFixed(2));
  const cell = (text: string) => `<w:tc>${paragraph(run(text))}</w:tc>`;
  const body = [
    paragraph(
      run(`Pain fell (MD ${estimate}, 95% CI `),
      `<w:del w:id="0" ${BY_ADA}><w:r><w:delText>9.99</w:delText></w:r></w:del>`,
      `<w:ins w:id="1" ${BY_ADA}>${run(`${lower} to ${upper}`)}</w:ins>`,
      run('12', '<w:vertAlign w:val="superscript"/>'),
      run('; three trials). We included 3 studies. Others found HR 0.55 (0.40 to 0.76).', '<w:b/>'),
    ),
    `<w:tbl><w:tr>${cell(estimate!)}${cell(`${lower} to ${upper}`)}</w:tr></w:tbl>`,
  ];
  const note = paragraph(`<w:sdt><w:sdtContent>${run(`${estimate} (${lower}, ${upper})`)}</w:sdtContent></w:sdt>`);
  const file = wordFile(body.join(''), {
    'word/_rels/document.xml.rels': relationships({ footnotes: 'notes.xml' }),
    'word/notes.xml': `<w:footnotes ${W}><w:footnote w:id="2">${note}</w:footnote></w:footnotes>`,
    'word/media/a.png': new Uint8Array([1, 2, 3]),
  });
  const copy = await checked(page, file);
  await sees(card(page, 'Estimates that match no result'), '0.55 (0.40 to 0.76');
  await audit(page, 'check-document');
  const comments = commentsOf(copy);
  assert.equal(comments.length, 4);
  assert.match(comments[0]!, /^Pain <u>x<\/u> -7.00, 95% CI .* is now −4.00 .*Studies: three is now 4\.$/);
  const textOf = (word: Uint8Array) => paragraphsOf(word).map(({ text }) => text);
  assert.deepEqual(textOf(copy), textOf(file));
  assert.deepEqual(unzipSync(copy)['word/media/a.png'], new Uint8Array([1, 2, 3]));
  assert.match(partOf(copy, 'notes.xml'), /<w:commentRangeStart w:id="3"\/><w:sdt>.*<\/w:sdt><w:commentRangeEnd/);
  assert.deepEqual(commentsOf(await checked(page, copy)), comments);

  const parts = unzipSync(copy);
  const answered = zipOf({
    ...parts,
    'word/_rels/document.xml.rels': relationships({
      footnotes: 'notes.xml',
      comments: 'comments.xml',
      commentsExtended: 'replies.xml',
    }),
    'word/comments.xml': partOf(copy, 'comments.xml')
      .replace('<w:p>', '<w:p xmlns:x="urn:x" x:paraId="0A">')
      .replace('</w:comments>', `<w:comment w:id="90" ${BY_ADA}>${paragraph(run('Why?'))}</w:comment>$&`),
    'word/replies.xml': '<x:commentsEx xmlns:x="urn:x"><x:commentEx x:paraId="0B" x:paraIdParent="0A"/></x:commentsEx>',
  });
  await published.exclude(published.review.studies[3]!);
  assert.deepEqual(commentsOf(await checked(page, answered)), [comments[0], 'Why?']);
  await sees(page, 'That does not show that your document is correct');
});

story('a file that cannot be checked gets a plain message', async () => {
  const { page } = await afterNewTrial();
  const sound = wordFile(paragraph(run('Text')));
  const withSize = (file: Buffer, size: number) => {
    file.writeUInt32LE(size, file.lastIndexOf('PK\x01\x02') + 24);
    return file;
  };
  const bomb = () => wordFile('', { 'word/document.xml': new Uint8Array(5_000_000) });
  const files: [Buffer, string][] = [
    [Buffer.from('%PDF-1.7'), 'This is not a .docx file'],
    [sound.subarray(0, -30), 'This file is damaged'],
    [zipOf({ mimetype: 'application/vnd.oasis.opendocument.text' }), 'This is not a .docx file'],
    [wordFile('<w:p>'), 'This file is damaged'],
    [Buffer.from('d0cf11e0a1b11ae1', 'hex'), 'This file has a password'],
    [withSize(bomb(), 100), 'This file is damaged'],
    [withSize(bomb(), 60_000_000), 'This file is too large'],
    [wordFile('', { 'word/document.xml': `<!DOCTYPE a [<!ENTITY b "c">]><w:document ${W}/>` }), 'This file is damaged'],
  ];
  for (const [file, message] of files) {
    await chooseDocument(page, file);
    await sees(page.getByRole('alert'), message);
  }
  // Chromium styles its own report of malformed XML, which the page's policy forbids.
  for (const fault of faults.splice(0)) assert.match(fault, /^Applying inline style/);
});
