// Results with the reviewer's replies about the words that qualify their outcome: a unit, a subgroup or a narrower name. Pure.
import { partDoubt } from '../../../rules/grid/parts';
import { openRemarks, remarkDoubt, remarkOf, type Remark } from '../../../rules/grid/remarks';
import { formatOf, mainEntry, type Result } from '../../../rules/grid/results';
import type { Format } from '../../../rules/outcome-table';
import type { Doubt } from '../../../rules/printed/doubt';
import type { FormTree } from '../../../rules/tree';
import { folded } from '../outcomes/outcome';
import { takesSubgroups, takesUnits, type Standing } from './destinations';
import type { Reader } from './read-result';

/** It has a `doubt` until the reviewer replies. */
export type Qualified = Result & { subgroup?: string; remark?: Remark; doubt?: Doubt };

const COUNTED: (Format | undefined)[] = ['events', 'proportion', 'diagnostic'];
const MEASURED: (Format | undefined)[] = ['meanSd', 'meanSe', 'meanCi', 'median'];

const replyTo = (reader: Reader, result: Result, { id, choices }: Doubt) =>
  choices.find((choice) => choice.id === reader.replyTo(mainEntry(result), id))?.id;

function withPart(reader: Reader, result: Result, mayBeSubgroup: boolean): Qualified {
  const { outcome, part, entries } = result;
  if (!part) return result;
  const doubt = partDoubt(outcome, part, mayBeSubgroup);
  const reply = replyTo(reader, result, doubt);
  if (!reply) return { ...result, doubt };
  if (reply === 'outcome') return { ...result, outcome: `${outcome}, ${part}` };
  // The whole arm's n is not the subgroup's.
  const own = entries.filter((entry) => entry.part === part);
  return reply === 'subgroup' ? { ...result, subgroup: part, size: undefined, entries: own } : result;
}

/** What the outcome's name leaves out becomes the unit of a measurement. */
function withPrintedUnit({ source }: Reader, result: Qualified, listed?: Format): Qualified {
  const { format = listed, remarks } = mainEntry(result);
  const [nearest] = openRemarks(remarks, result.outcome);
  const isUnit =
    nearest && MEASURED.includes(format ?? formatOf(source.grid, [result], source.paper?.conventions ?? []));
  return isUnit ? { ...result, remark: { is: 'unit', text: nearest.join(', ') } } : result;
}

function withRemark(reader: Reader, result: Qualified, standing: Standing): Qualified {
  const { format, remarks } = mainEntry(result);
  const isCounted = COUNTED.includes(format ?? standing.format);
  const doubt = remarkDoubt(remarks, { name: result.outcome, unit: standing.unit, isCounted });
  if (!doubt) return result;
  const reply = replyTo(reader, result, doubt);
  return reply ? { ...result, remark: remarkOf(reply) } : { ...result, doubt };
}

/** `standings` are by folded name. */
export function qualified(reader: Reader, tree: FormTree, found: Result, standings: Map<string, Standing>): Qualified {
  const format = found.kind === 'estimate' ? found.kind : standings.get(folded(found.outcome))?.format;
  const result = withPart(reader, found, takesSubgroups(tree, mainEntry(found).format ?? format));
  if (result.doubt) return result;
  const standing = standings.get(folded(result.outcome));
  // The print cannot contradict a new outcome, or a measurement that has neither a unit nor numbers.
  const isOpen =
    !standing || (!standing.unit && !standing.kind && MEASURED.includes(standing.format) && takesUnits(tree));
  return isOpen ? withPrintedUnit(reader, result, standing?.format) : withRemark(reader, result, standing);
}
