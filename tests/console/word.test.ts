// The layout of a Word file, without a browser.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Block, Manuscript, Row, Run, Table } from '../../web/src/components/manuscript/model.js';
import { writeWord } from '../../web/src/components/manuscript/word/word.js';
import { lacks, pandoc, paragraphsOf, partOf } from './word_file.js';

const PIXEL = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==',
  'base64',
);

const text = (words: string): Run => ({ kind: 'text', text: words });
const paragraph = (...runs: Run[]): Block => ({ kind: 'paragraph', runs });
const row = (cells: string[]): Row => ({ cells: cells.map((cell) => ({ runs: [text(cell)] })) });

function table(head: string[], rows: string[][], others: Partial<Table> = {}): Block {
  const content = { columnCount: head.length, head: [row(head)], rows: rows.map(row), footnotes: [] };
  return {
    kind: 'table',
    table: { id: 'studies', label: 'Table 1', caption: [text('Studies')], ...content, ...others },
  };
}

const FIGURE: Block = {
  kind: 'figure',
  figure: {
    id: 'forest',
    label: 'Figure 1',
    kind: 'forest',
    caption: [text('Pain')],
    alt: 'Three "trials" <pooled>.',
    pages: ['1.svg', '2.svg'].map((file) => ({ file, svg: '<svg xmlns="" width="875" height="1013"></svg>' })),
  },
};

async function wordOf(...blocks: Block[]): Promise<Uint8Array> {
  const manuscript: Manuscript = {
    title: 'A review',
    softwareVersion: '1.0.0',
    cut: { asOf: '2026-01-01T00:00:00.000Z', stamp: '1', sealed: true },
    gapCount: 0,
    checklist: [],
    sections: [
      { id: 'results', level: 1, title: 'Results', blocks },
      { id: 'references', level: 1, title: 'References', blocks: [{ kind: 'references' }] },
    ],
    references: [{ number: 1, text: 'Li X. A trial.', doi: '10.1/a<b>#c' }],
  };
  const file = await writeWord(
    manuscript,
    new Map([
      ['1.svg', PIXEL],
      ['2.svg', PIXEL],
    ]),
  );
  return new Uint8Array(await file.arrayBuffer());
}

const textsOf = (word: Uint8Array, wanted: string) =>
  paragraphsOf(word).flatMap(({ style, text }) => (style === wanted ? text : []));

test('markup, the names of fields and control characters stay out of the XML', async () => {
  const word = await wordOf(
    paragraph(text('</w:t><w:br/>&amp;')),
    paragraph(text('CURRENT')),
    paragraph(text('a\0\x0B\x1B\uD800\uFFFF\u202Eb 王😀')),
  );
  assert.deepEqual(textsOf(word, 'BodyText'), ['</w:t><w:br/>&amp;', 'CURRENT', 'ab 王😀']);
  assert.match(partOf(word, '_rels/document.xml.rels'), /Target="https:\/\/doi.org\/10.1\/a%3Cb%3E%23c"/);
});

test('a right-to-left name is a run of its own, and its year stays on its right', async () => {
  const xml = partOf(await wordOf(paragraph(text('See عبد الله 2001.'))));
  assert.match(xml, /<w:rtl\/><\/w:rPr><w:t[^>]*>عبد الله<\/w:t><\/w:r><w:r><w:t[^>]*>\u200E 2001\.</);
});

test('a gap is highlighted, and citations and cross-references point to bookmarks', async () => {
  const runs: Run[] = [
    { kind: 'gap', text: '[Add the date.]', place: 'searches' },
    { kind: 'citation', text: '[1]', reference: 1 },
    { kind: 'crossReference', text: 'Figure 1', target: 'forest' },
  ];
  const xml = partOf(await wordOf(paragraph(...runs), FIGURE));
  assert.match(xml, /<w:highlight w:val="yellow"\/><\/w:rPr><w:t[^>]*>\[Add the date.\]/);
  assert.match(xml, /w:anchor="(\w+)".*<w:bookmarkStart [^>]*w:name="\1"/);
  assert.match(xml, /<w:instrText>REF (\w+) .*<w:bookmarkStart [^>]*w:name="\1"/);
});

test('each page of a figure is as wide as the text, and has a description and a caption', async () => {
  const word = await wordOf(FIGURE);
  const widths = [...partOf(word).matchAll(/<wp:extent cx="(\d+)"/g)].map(([, emus]) =>
    Math.round(Number(emus) / 36_000),
  );
  assert.deepEqual(widths, [170, 170]);
  assert.equal(textsOf(word, 'Figure')[1], 'Three "trials" <pooled>. Page 2 of 2.');
  assert.deepEqual(textsOf(word, 'Caption'), ['Figure 1. Pain', 'Figure 1 (continued)']);
});

test('a wide table gets a landscape page, and repeats its heading row', async () => {
  const word = await wordOf(table(['Study', 'n'], [['Li', '3']], { wide: true }));
  assert.deepEqual(partOf(word).match(/(?<=w:orient=")\w+/g), ['portrait', 'landscape', 'portrait']);
  assert.equal(partOf(word).match(/<w:tblHeader\/>/g)?.length, 1);
  assert.match(partOf(word, 'footer2.xml'), />PAGE</);
});

test('columns that fit no page continue in another table, with the first column again', async () => {
  const columns = Array.from({ length: 70 }, (_, at) => `Question${at}`);
  const word = await wordOf(table(['Study', ...columns], [['Li', ...columns]]));
  const cells = textsOf(word, 'TableText');
  assert.deepEqual(
    cells.filter((cell) => cell !== 'Li'),
    columns,
  );
  assert.equal(cells.length - columns.length, textsOf(word, 'Caption').length);
  assert.equal(textsOf(word, 'Caption')[1], 'Table 1 (continued)');
});

const everything = () =>
  wordOf(
    paragraph(text('See '), { kind: 'crossReference', text: 'Figure 1', target: 'forest' }, text(' now.')),
    FIGURE,
    table(
      ['Study', 'Size'],
      Array.from({ length: 136 }, (_, at) => [`Li ${at}`, '30']),
      { wide: true },
    ),
  );

test('pandoc finds the headings, the table and the references', { skip: lacks('pandoc') }, async () => {
  const html = pandoc('docx', 'html', await everything());
  assert.match(html, /<h1[^>]*>Results<\/h1>/);
  assert.match(html.replace(/<[^>]*>/g, ''), /See Figure 1 now\./);
  assert.match(html, /<th[^>]*>Size<\/th>/);
  assert.match(html, /<ol[^>]*>.*Li X\. A trial\./s);
});

test(
  'LibreOffice resolves references and repeats the heading row',
  { skip: lacks('soffice') || lacks('pdftotext') },
  async (t) => {
    const directory = mkdtempSync(join(tmpdir(), 'evidenced-word-'));
    t.after(() => rmSync(directory, { recursive: true }));
    writeFileSync(join(directory, 'a.docx'), await everything());
    execFileSync(
      'soffice',
      [`-env:UserInstallation=file://${directory}/profile`, '--headless', '--convert-to', 'pdf', 'a.docx'],
      { cwd: directory },
    );
    execFileSync('pdftotext', ['-layout', 'a.pdf'], { cwd: directory });
    const printed = readFileSync(join(directory, 'a.txt'), 'utf8');
    assert.match(printed, /See Figure 1 now/);
    const pages = printed.split('\f').filter((page) => /Li \d/.test(page));
    assert.ok(pages.length > 1);
    for (const page of pages) assert.match(page, /Study +Size/);
  },
);
