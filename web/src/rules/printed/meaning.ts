// What the numbers of one statement are, by their labels, the paper's headings and the columns on offer. Pure.
import { levelsOf } from './confidence';
import { marksAfter } from './footnotes';
import { ask, choicesOf, quoted, Refusal, type Replies } from './doubt';
import type { Headings, Paper } from './excerpt';
import { amountOf, isCount, isPlusMinus, itemsIn, signed, type Item, type Statement } from './statements';
import { namesPersonTime, ratiosIn, termsIn, type Term } from './terms';

export type Column = {
  label: string;
  kind: string;
  measures?: string;
  /** What the cell holds now, or would take from its arm. */
  value?: string;
  isOfArm?: boolean;
  estimateType?: string;
  /** Of an interval, in percent, if the form states one. */
  level?: string;
};
/** `sum` says how a number that is not printed came about. */
export type Assignment = { column: number; item: Item; sum?: string; percent?: string };

export type Context = {
  columns: Column[];
  /** The cursor's column. */
  at: number;
  /** The statement as it is printed. */
  printed: string;
  /** The text right after it, such as its unit or a footnote mark. */
  following: string;
  headings?: Headings;
  paper?: Paper;
  replies: Replies;
  /** Says what was left out. */
  warn: (text: string) => void;
  /** Leaves a doubt with the statement's cells. */
  doubt: (text: string) => void;
};

const COUNTS = ['events', 'cases', 'eventCount', 'truePositives', 'falsePositives', 'falseNegatives', 'trueNegatives'];
const CENTRES = ['mean', 'median', 'estimate', 'correlation', 'average'];

/** `measures` has, for each number, the columns that can take it. */
const MEANINGS: Record<Term, { name: string; measures: string[][] }> = {
  sd: { name: 'SD', measures: [['sd', 'error']] },
  se: { name: 'SE', measures: [['se', 'error']] },
  margin: { name: 'Half a confidence interval', measures: [[]] },
  ci: { name: 'Confidence interval', measures: [['ciLower'], ['ciUpper']] },
  iqr: { name: 'Interquartile range', measures: [['q1'], ['q3']] },
  range: { name: 'Range', measures: [['minimum'], ['maximum']] },
  percent: { name: 'Percentage', measures: [COUNTS] },
  count: { name: 'Count', measures: [COUNTS] },
  total: { name: 'Total', measures: [['participants', 'personTime']] },
  mean: { name: 'Mean', measures: [['mean', 'estimate', 'average']] },
  median: { name: 'Median', measures: [['median', 'estimate', 'average']] },
  ratio: { name: 'Ratio', measures: [['estimate']] },
};

/** The first such column from the cursor on, or else before it. -1 if there is none. */
export function columnFor({ columns, at }: Pick<Context, 'columns' | 'at'>, measures: string[]): number {
  const found = columns.flatMap((column, index) => (measures.includes(column.measures!) ? [index] : []));
  return found.find((index) => index >= at) ?? found[0] ?? -1;
}

const columnsFor = (context: Context, term: Term) => MEANINGS[term].measures.map((each) => columnFor(context, each));
const namesOf = (terms: Term[]) =>
  terms.map((term) => MEANINGS[term].name.replace(/^.(?=[a-z])/, (first) => first.toLowerCase())).join(' or ');
const shown = (items: Item[]) => items.map(signed).join(' to ');

function fits(context: Context, term: Term, items: Item[]): boolean {
  const columns = columnsFor(context, term);
  return columns.length === items.length && !columns.includes(-1);
}

const misfit = ({ printed }: Context, terms: Term[]) =>
  new Refusal(
    `There is no column for the ${namesOf(terms)} in ${quoted(printed)}. Change how the result is reported, or select one number.`,
  );

/** Those of `possible` that the nearest heading names. */
function namedBy(texts: (string | undefined)[], possible: Term[]): Term[] | undefined {
  return texts
    .map((text = '') => termsIn(text).filter((term) => possible.includes(term)))
    .find(({ length }) => length > 0);
}

const nearTexts = ({ headings }: Context) => (headings ? [headings.row, ...headings.column] : []);

function choose(context: Context, items: Item[], offered: Term[], named: Term[] = []): Term {
  const { headings, replies } = context;
  const reason = named.length === 1 ? `The paper seems to say ${namesOf(named)}. ` : '';
  const choices = offered.map((id) => ({ id, label: MEANINGS[id].name }));
  return ask(replies, {
    id: `${headings?.scope} ${[...offered].sort().join()} ${named.join()}`,
    text: `${reason}What is ${shown(items)}: ${namesOf(offered)}?`,
    choices,
    // A table that names both may have one in each row or column.
    isRemembered: headings?.table !== undefined && !namedBy([headings.table], offered)?.[1],
  }) as Term;
}

/** Which of `possible` the items are. The result may have no column. */
function meaningOf(context: Context, statement: Statement, items: Item[], possible: Term[]): Term {
  const { paper, headings } = context;
  const all = itemsIn(statement);
  const labelled = namedBy([items[0]!.before, all[0]!.before, /^[^,;\t\n]*/.exec(all.at(-1)!.after)![0]], possible);
  if (labelled?.length === 1) return labelled[0]!;
  const fitting = possible.filter((term) => fits(context, term, items));
  // A table for SDs does not show that the paper has them, so its rivals stay in question.
  const rivals =
    [
      ['sd', 'se', 'margin'],
      ['iqr', 'range'],
    ].find((terms) => terms.includes(fitting[0]!)) ?? [];
  const contenders = possible.filter((term) => fitting.includes(term) || (paper && rivals.includes(term)));
  // A whole number with decimals in brackets is a count, whatever the table's other rows hold.
  const looksCounted = possible.includes('percent') && !isCount(items[0]!) && !namedBy(nearTexts(context), possible);
  if (looksCounted && fitting.includes('percent')) return 'percent';
  // Under “n (%) or mean ± SD”, brackets hold no SD.
  const table = possible.includes('percent') ? headings?.table?.replace(/(?<!\()±\s?\S+/g, '') : headings?.table;
  const named =
    namedBy([...nearTexts(context), table], possible) ?? contenders.filter((term) => paper?.conventions.includes(term));
  if (fitting.length === 0) return named[0] ?? possible[0]!;
  const left = contenders.filter((term) => (named[0] ? named.includes(term) : term !== 'margin' && term !== 'count'));
  const targets = new Set(left.map((term) => (term === 'count' ? term : columnsFor(context, term).join())));
  if (looksCounted && /%|percent/i.test(table ?? ''))
    context.doubt(`Check that ${quoted(context.printed)} is not a count with its percentage.`);
  if (targets.size === 1 && fitting.includes(left[0]!)) return left[0]!;
  return choose(
    context,
    items,
    possible.filter((term) => [...left, ...fitting, ...named].includes(term)),
    named,
  );
}

function possibleSeconds(value: Item, second: Item): Term[] {
  if (isPlusMinus(second)) return ['sd', 'se', 'margin'];
  const isShare = (count: Item, share: Item) => isCount(count) && !share.sign && amountOf(share) <= 100;
  if (second.isPercent && !value.isPercent && !second.label) return ['percent'];
  const counts: Term[] = isShare(value, second) ? ['percent', 'count'] : ['count'];
  return ['sd', 'se', 'iqr', ...counts.filter((term) => term === 'percent' || isShare(second, value))];
}

const stepOf = ({ text }: Item) => 10 ** -(/[.,·](\d+)/.exec(text)?.[1]!.length ?? 0);

/** Allows for rounding and for truncation. */
const agrees = (percent: Item, count: number, total: number) =>
  Math.abs((100 * count) / total - amountOf(percent)) < stepOf(percent);

/** 7/18 is 7 of 18, or the counts of two categories. */
function readFraction(context: Context, count: Item, other: Item, percent?: Item): 'total' | 'first' | 'second' {
  const { headings, columns, replies } = context;
  const [a, b] = [amountOf(count), amountOf(other)];
  if (percent && agrees(percent, a, b)) return 'total';
  const near = nearTexts(context);
  if (headings?.table && near.some((text) => /\by(?:es)? ?\/ ?no?\b/i.test(text))) return 'first';
  const stated = /\bn ?[=\ufffd] ?(\d+)/i.exec(headings?.column.join(' ') ?? '')?.[1];
  const size = Number(stated ?? (headings && columns[columnFor(context, ['participants'])]?.value));
  const namesPair = /[\p{L}+] ?[/:] ?[\p{L}−–-]|\b(?:sex|gender)\b/iu;
  const mayBePair = near.some((text) => namesPair.test(text.replace(/: |\b[mµμnk]?(?:g|mol|L)\//g, ' '))) && size !== b;
  const addsUp = a > 0 && (size === a + b || (percent && agrees(percent, a, a + b)));
  if (a <= b && (namedBy(near, ['total']) ?? !(mayBePair || addsUp))) return 'total';
  const choices = choicesOf({
    ...(a <= b && { total: `${a} of ${b}` }),
    first: `${a} of ${a + b}`,
    second: `${b} of ${a + b}`,
  });
  return ask(replies, { id: `fraction ${a} ${b}`, text: `What does ${a}/${b} mean?`, choices }) as 'total';
}

/** Whether a count's denominator is a time at risk, as under “events/person-years”. A table with both kinds asks. */
function isPersonTime(context: Context, total: Item): boolean {
  const { headings, replies } = context;
  if (namesPersonTime(`/${context.following.trim()}`.split(/[,;(/]|\bper\b/, 2).join('/'))) return true;
  if (!headings?.table) return false;
  const near = [headings.row, [...headings.column].reverse().join(' ')];
  if (near.some(namesPersonTime)) return true;
  if (namedBy(near, ['total']) || !namesPersonTime(headings.table)) return false;
  const hasOthers = headings.table
    .split(/[\t\n.;,]| or /)
    .some((text) => !namesPersonTime(text) && namedBy([text], ['total']));
  const choices = choicesOf({ people: 'Participants', time: 'Person-time' });
  return (
    !hasOthers ||
    ask(replies, {
      id: `total ${total.start}`,
      text: `What is ${total.text}: participants or person-time?`,
      choices,
    }) === 'time'
  );
}

const notPeople = ({ text }: Item) =>
  new Refusal(
    `The paper gives ${text} as person-time, and n counts participants. Set “Reported as” to a rate, or select the events alone.`,
  );

function assignCount(context: Context, statement: Statement, column: number): Assignment[] {
  let { value: count, second: percent, total = statement.size } = statement as Statement & { value: Item };
  // The percentage comes first in “19% (58)” and “19.0 (58/305)”.
  if (
    percent &&
    !isPlusMinus(percent) &&
    isCount(percent) &&
    (count.isPercent || (total && total.start > percent.start && !total.before.includes(')')))
  )
    [count, percent] = [percent, count];
  else if (
    percent &&
    !total &&
    isCount(count) &&
    nearTexts(context).some((text) => namesPersonTime(text.replace('(', '/')))
  )
    [total, percent] = [percent, undefined];
  else if (percent && !total) {
    const term = meaningOf(context, statement, [percent], possibleSeconds(count, percent));
    if (term === 'count') [count, percent] = [percent, count];
    else if (term !== 'percent') throw misfit(context, [term]);
  } else if (percent && isPlusMinus(percent)) throw misfit(context, ['sd', 'se']);
  if (statement.intervals[0] && !percent && !total) throw misfit(context, ['ci', 'range']);
  for (const bounds of statement.intervals) context.warn(`${shown(bounds)} was left out.`);
  if (statement.total && statement.size)
    throw new Refusal(`${quoted(context.printed)} has two totals. Select one of them.`);

  const [sizeColumn] = columnsFor(context, 'total') as [number];
  const sizeCell = context.columns[sizeColumn];
  if (total && !sizeCell) throw misfit(context, ['total']);
  const countsPeople = sizeCell?.measures === 'participants';
  const isTimed = total && (total === statement.second || (total !== statement.size && isPersonTime(context, total)));
  if (total && isTimed && countsPeople) throw notPeople(total);
  let sum: string | undefined;
  if (total?.before.includes('/') && countsPeople && isCount(count) && isCount(total)) {
    const reading = readFraction(context, count, total, percent);
    if (reading !== 'total') {
      sum = `${count.text} + ${total.text}`;
      [count, total] = [
        reading === 'first' ? count : total,
        { ...total, text: String(amountOf(count) + amountOf(total)) },
      ];
    }
  }
  if (
    total &&
    !countsPeople &&
    !isTimed &&
    context.paper &&
    !/year|month|day|time|\bPY/i.test([total.after, ...nearTexts(context)].join())
  )
    context.doubt(`Check that ${total.text} is the person-time.`);
  const size = total ? amountOf(total) : Number(sizeCell?.value);
  if (percent && countsPeople && size > 0 && !agrees(percent, amountOf(count), size))
    context.doubt(
      `${count.text} of ${size} is ${((100 * amountOf(count)) / size).toFixed(1)}%, and the text has ${percent.text}%. Check n.`,
    );
  const kept = countsPeople && !total ? percent?.text : undefined;
  return [{ column, item: count, percent: kept }, ...(total ? [{ column: sizeColumn, item: total, sum }] : [])];
}

function checkEstimateType(context: Context, item: Item, { estimateType }: Column): void {
  const named = [item.before, ...nearTexts(context)].map(ratiosIn).find(({ length }) => length > 0);
  if (estimateType && named && !named.includes(estimateType))
    context.doubt(
      `The paper seems to say ${named.join(' or ')}, and the form has ${estimateType}. Check the type of estimate.`,
    );
}

/** For a number whose column is settled, unless the paper calls it something else. */
function confirm(context: Context, item: Item, column: number, hasBounds = false): void {
  const own = context.columns[column]!.measures as Term;
  const isSpread = own === 'sd' || own === 'se';
  const heading = context.headings?.column[0] ?? item.after;
  if (context.columns[column]!.measures === 'participants' && namesPersonTime(`/${heading}`)) throw notPeople(item);
  // Some text fonts store their dash as ±.
  if (CENTRES.includes(own) && item.before.endsWith('±'))
    throw new Refusal(
      `±${item.text} does not belong in “${context.columns[column]!.label}”. Type the number as it is printed.`,
    );
  if (context.columns[column]!.measures === 'estimate') checkEstimateType(context, item, context.columns[column]!);
  if (!isSpread && own !== 'mean' && own !== 'median') return;
  // Without an interval, HR is the heart rate.
  const possible: Term[] = isSpread ? ['sd', 'se'] : hasBounds ? ['mean', 'median', 'ratio'] : ['mean', 'median'];
  const named =
    namedBy([item.before, ...nearTexts(context), isSpread ? context.headings?.table : ''], possible) ??
    possible.filter((term) => context.paper?.conventions.includes(term));
  const isOpen = isSpread && context.paper && named.length !== 1;
  if (!isOpen && (named.length === 0 || named.includes(own))) return;
  const term = choose(context, [item], isOpen ? possible : [...named, own], named);
  if (term !== own) throw misfit(context, [term]);
}

function checkOrder({ printed }: Context, items: Item[]): void {
  // With a decimal comma elsewhere, 1,234 is no thousand.
  const asDecimal = (item: Item) => Number(signed(item).replace(',', '.'));
  const ascends = (amounts: number[]) => amounts.every((amount, at) => at === 0 || amounts[at - 1]! <= amount);
  if (!ascends(items.map(amountOf)) && !ascends(items.map(asDecimal)))
    throw new Refusal(
      `The interval in ${quoted(printed)} is reversed or does not hold its value. A sign may be missing. Type the numbers as they are meant.`,
    );
}

function checkLevel(context: Context, first: Item): void {
  const { printed, following, headings, paper } = context;
  const own = context.columns[columnFor(context, ['ciLower'])]?.level ?? '95';
  // The interval may have a column of its own.
  const near = [...(paper?.headingsAt(first).column ?? []), ...nearTexts(context)];
  const levels = levelsOf(printed + marksAfter(following), near, headings?.table);
  const other = levels.find((level) => Number(level) !== Number(own));
  if (!other) return;
  context.doubt(
    levels.length === 1
      ? `This is a ${other}% interval. Check that the outcome’s confidence level is ${other}.`
      : `The paper has ${levels.join('% and ')}% intervals here. Check the outcome’s confidence level.`,
  );
}

function checkConfidence(context: Context, value: Item, bounds: Item[]): void {
  checkLevel(context, bounds[0]!);
  const [centre, lower, upper] = [value, ...bounds].map(amountOf) as [number, number, number];
  const skewWith = (end: number) => Math.abs((end - centre) / (centre - lower) - 1);
  if (centre < 0 && skewWith(upper) > 0.25 && skewWith(-upper) < 0.05 && upper > 2.5 * stepOf(bounds[1]!))
    context.doubt(`The interval would be symmetric with −${bounds[1]!.text}. Check its sign.`);
}

/** 35 (30,47) has bounds, if the table has no place for an SD of 30.47. */
function withCommaBounds(context: Context, statement: Statement): Statement {
  const { second } = statement;
  const [lower, upper, more] = second?.text.split(',') ?? [];
  if (
    !second ||
    !upper ||
    more ||
    isPlusMinus(second) ||
    columnFor(context, ['sd', 'se', 'error']) >= 0 ||
    statement.value!.text.includes(',')
  )
    return statement;
  const bounds: [Item, Item] = [
    { ...second, text: lower! },
    { ...second, text: upper, sign: undefined },
  ];
  return { ...statement, second: undefined, intervals: [bounds, ...statement.intervals] };
}

function assignCentre(context: Context, statement: Statement, column: number): Assignment[] {
  const { value, second, total, size, intervals } = statement as Statement & { value: Item };
  if (total) throw misfit(context, ['count']);
  const parts = [
    ...(second ? [{ items: [second], possible: possibleSeconds(value, second) }] : []),
    ...intervals.map((items) => ({ items, possible: ['ci', 'iqr', 'range'] as Term[] })),
    ...(size ? [{ items: [size], possible: ['total'] as Term[] }] : []),
  ].map(({ items, possible }) => ({ items, term: meaningOf(context, statement, items, possible) }));
  const taken = parts.filter(({ term, items }) => fits(context, term, items) && term !== 'percent' && term !== 'count');
  if (!taken.includes(parts[0]!) && taken.every(({ term }) => term === 'total'))
    throw misfit(context, [parts[0]!.term]);
  for (const part of parts) {
    if (!taken.includes(part))
      context.warn(`${shown(part.items)} was left out: there is no column for the ${namesOf([part.term])}.`);
    else if (part.items[1]) checkOrder(context, [part.items[0]!, value, part.items[1]]);
  }
  const interval = taken.find(({ term }) => term === 'ci');
  confirm(context, value, column, Boolean(interval));
  if (interval) checkConfidence(context, value, interval.items);
  return [
    { column, item: value },
    ...taken.flatMap(({ term, items }) =>
      columnsFor(context, term).map((target, at) => ({ column: target, item: items[at]! })),
    ),
  ];
}

function assignBounds(context: Context, bounds: [Item, Item]): Assignment[] {
  const terms: Term[] = ['ci', 'iqr', 'range'];
  const term =
    terms.find((each) => each === bounds[0].label) ??
    terms.find((each) => columnsFor(context, each)[0] === context.at) ??
    namedBy(context.headings?.column.slice(0, 1) ?? [], terms)?.[0];
  if (!term || !fits(context, term, bounds))
    throw new Refusal(
      `${quoted(context.printed)} is an interval. Select it with its value, or start in the cell of its lower end.`,
    );
  checkOrder(context, bounds);
  if (term === 'ci') checkLevel(context, bounds[0]);
  return columnsFor(context, term).map((column, at) => ({ column, item: bounds[at]! }));
}

/** Beside “Adherent (%)”, a bare 70 is probably a percentage. “n (%)” and “50% better” do not say that. */
function checkCount(context: Context, item: Item): void {
  const texts = nearTexts(context);
  const heading = texts.find((text) => /(?<!\d ?)%|\bpercent/i.test(text));
  const namesCount = texts.some((text) => /\b(?:n|nos?|number|counts?)\b(?! ?[=\ufffd])/i.test(text));
  if (heading && !namesCount && amountOf(item) > 0 && amountOf(item) <= 100)
    context.doubt(`The table says ${quoted(heading)}. Check that ${item.text} is a count, and no percentage.`);
}

/** A number by itself goes into the cursor's cell, unless its own label names another. */
export function assignNumber(context: Context, item: Item): Assignment {
  const { measures } = context.columns[context.at] ?? {};
  const isLabelled = item.label === 'n' || (/^\W*S[.DEM]+\W*$/i.test(item.before) && item.label);
  const term = isLabelled && CENTRES.includes(measures!) && (item.label === 'n' ? 'total' : item.label!);
  if (term && !fits(context, term, [item])) throw misfit(context, [term]);
  const column = term ? columnsFor(context, term)[0]! : context.at;
  if (measures) confirm(context, item, column);
  if (measures === 'ciLower' || measures === 'ciUpper') checkLevel(context, item);
  if (COUNTS.includes(context.columns[column]?.measures ?? '')) checkCount(context, item);
  return { column, item };
}

/** For a statement of several numbers. Where the form does not say what its columns measure, they fill adjacent ones. */
export function assignStatement(context: Context, statement: Statement): Assignment[] {
  const { columns, at, printed } = context;
  const { value, second, total } = statement;
  const column = columnFor(context, [...CENTRES, ...COUNTS]);
  if (!columns[at]?.measures || column < 0) {
    const hasShare =
      value && second && isCount(value) && (second.isPercent || total || namedBy(nearTexts(context), ['percent']));
    const items = itemsIn(statement).filter((item) => !hasShare || item !== second);
    return items.map((item, offset) => ({ column: at + offset, item }));
  }
  if (!value) return assignBounds(context, statement.intervals[0]!);
  const first = columns[column]!;
  // After a fill the cursor rests on n, and the next arm's result must not replace this one.
  if (column < at && first.value)
    throw new Refusal(`${quoted(printed)} starts at “${first.label}”. Click that cell in its row first.`);
  return COUNTS.includes(first.measures!)
    ? assignCount(context, statement, column)
    : assignCentre(context, withCommaBounds(context, statement), column);
}
