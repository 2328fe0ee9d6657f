// questions.md: the questions about a table of results, the slots of a recipe, and the words of headings.
import { code, codes, page, table } from './markdown';
import { captures, read, requireKnown, type Row, rowsOf, sourcesBelow, stringsIn } from './sources';

const SHEETS = 'src/synthesis/formats/sheets';
const QUESTIONS = `${SHEETS}/questions.def`;
const OTHER_SOURCES = [
  'src/domain/forms/missing_code.c',
  'src/synthesis/domain/imported/domains.c',
  'src/synthesis/domain/imported/scope.c',
];

/** The ways in which the sources spell the part of an id before its colon. */
const TOPIC_PATTERNS = [
  /evd_sheet_question_id\(\s*&?reader,\s*"(\w+)"/g,
  /evd_sheet_choice\(&?reader,\s*EVD_TEXT\("(\w+)"/g,
  /\bid\s*=[^;,"]*?(?:EVD_TEXT|evd_text_from)\([^;,"()]*"(\w+)[:"]/g,
  /\bask\w*\(\s*\w+,\s*"(\w+)",/g,
  /\.topic = "(\w+)"/g,
  // `tool:ID` is an answer.
  /"(?!tool:)([a-z]\w*):" EVD_TEXT_FMT/g,
];

const KINDS = {
  OPEN: ['Questions', 'Nothing is stored while one of these is open.'],
  DOUBT: [
    'Doubts',
    'The preview uses the first answer until you give one. All but `recipes` and most `differences` must be answered.',
  ],
  SETTING: ['Settings', 'These need no answer. One changes how the file is read.'],
};

const FLAGS: Record<string, string> = {
  T: 'of the treatment arm',
  C: 'of the control arm',
  ALONE: 'only as the whole heading',
  FILLER: 'ignored',
  LOG: 'as a logarithm',
  ANALYSIS_SCALE: 'on the scale of the analysis',
  PERCENT: 'a share or another number that is no count',
  ARM: 'about an arm',
  SAMPLE: 'about the sample',
  EVENT: 'also the name of the outcome',
  CHANGE: 'a change from baseline',
  FINAL: 'a final score',
};

const idsOf = ({ values: [ids] }: Row) => ids!.split(', ');

function checkIds(rows: Row[]): void {
  const sources = sourcesBelow([SHEETS]) + OTHER_SOURCES.map(read).join('');
  const asked = TOPIC_PATTERNS.flatMap((pattern) => captures(sources, pattern));
  const listed = rows.flatMap(idsOf).map((id) => id.split(':')[0]!);
  const spelled = captures(sources, /"(\w+)[:"]/g);
  const kinds = rows.map(({ values }) => values[1]!);
  requireKnown(asked, listed, `${QUESTIONS} has no row for these questions`);
  requireKnown(listed, spelled, `${QUESTIONS} has rows for questions that no source asks`);
  requireKnown(kinds, Object.keys(KINDS), `${QUESTIONS} has unknown kinds`);
}

function questions(): string[] {
  const rows = rowsOf(QUESTIONS);
  checkIds(rows);
  return Object.entries(KINDS).flatMap(([kind, [title, rule]]) => [
    `## ${title!}`,
    rule!,
    table(
      ['Id', kind === 'SETTING' ? 'Says' : 'Asked when', 'Answers'],
      rows.filter(({ values }) => values[1] === kind).map((row) => [codes(idsOf(row)), ...row.values.slice(2, 4)]),
    ),
  ]);
}

/** `members` is what follows the words of one entry of `terms`. */
function meaningOf(members: string, roles: Row[]): string {
  const role = roles.find(({ values: [name] }) => new RegExp(`EVD_HOLDS_${name!}\\b`).test(members));
  const measures = captures(members, /EVD_EFFECT_(\w+)/g);
  const flags = captures(members, /\b(?!EVD_)([A-Z_]+)\b/g);
  requireKnown(flags, Object.keys(FLAGS), 'tools/reference/questions.ts has no words for these flags of headings');
  return [...(role ? [code(role.values[1]!)] : []), ...measures, ...flags.map((flag) => FLAGS[flag]!)].join(', ');
}

function headingWords(roles: Row[]): string {
  const [terms] = captures(sourcesBelow([SHEETS]), /struct term terms\[\] = \{([^]*?)\n\};/g);
  if (terms === undefined) throw new Error(`The words of headings are not found in ${SHEETS}`);
  const rows = captures(terms, /\{("[^}]*)\}/g).map((entry) => [
    meaningOf(entry.slice(entry.lastIndexOf('"')), roles),
    stringsIn(entry).join('').replaceAll('|', ', '),
  ]);
  const vocabulary = JSON.parse(read('src/synthesis/domain/results/vocabulary.json')) as Record<string, string>;
  const controls = ['PLOT_LABELS', 'ARM_NAMES', 'HEADINGS'].map((context) => vocabulary[`CONTROL_IN_${context}`]!);
  return table(['Meaning', 'Words'], [...rows, ['the control arm', controls.join('|').replaceAll('|', ', ')]]);
}

export function questionsPage(): string {
  const roles = rowsOf(`${SHEETS}/roles.def`);
  const slots = roles.map(({ values: [, slot, name] }) => [code(slot!), name!]);
  return page('Questions about tables', `the tables in ${code(SHEETS)}`, [
    'Answer with `--answer ID=VALUE`. An id without its second part answers all of its kind, so `direction=lower` covers `direction:Pain`. The report names an answer that nothing asked for.',
    ...questions(),
    '## Slots',
    'What a column can hold, in a [recipe](recipes.md) or in an answer to `column`.',
    table(['Slot', 'Holds'], slots),
    '## Words of headings',
    'They only propose a recipe. Case and punctuation are ignored, and the words of a phrase are joined.',
    headingWords(roles),
  ]);
}

const TRAITS = ['HOLDS_ROWS', 'CHOOSES_ROWS'];

/** For the console: the kinds of questions, by the subject of their ids and by their traits. */
export function questionKindsModule(): string {
  const rows = rowsOf(QUESTIONS);
  const traitsOf = ({ values }: Row) => values.slice(4);
  requireKnown(rows.flatMap(traitsOf), TRAITS, `${QUESTIONS} has unknown traits`);
  const list = (name: string, fits: (id: string, row: Row) => boolean) => {
    const kinds = new Set(rows.flatMap((row) => idsOf(row).flatMap((id) => (fits(id, row) ? id.split(':')[0]! : []))));
    return `export const ${name} = [\n${[...kinds].map((kind) => `  '${kind}',\n`).join('')}];\n`;
  };
  return [
    `// Generated by \`make docs\` from ${QUESTIONS}, which describes them. Do not edit.\n`,
    ...['OUTCOME', 'SHEET'].map((subject) => list(`OF_${subject}`, (id) => id.slice(id.indexOf(':') + 1) === subject)),
    ...TRAITS.map((trait) => list(trait, (_, row) => traitsOf(row).includes(trait))),
  ].join('\n');
}
