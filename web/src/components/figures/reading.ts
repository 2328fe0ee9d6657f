// Reading one axis of a figure: the ticks, then bar after bar. Each click is written to the form at once.
import {
  axisProblem,
  fractionAt,
  isOnPage,
  mayBeLogarithmic,
  mayBeTilted,
  scaleFrom,
  type Axis,
  type Mark,
  type Point,
  type Scale,
  type Tick,
} from '../../rules/chart';
import { readNumber } from '../../rules/numbers';
import { contentOf, keyOf, type Edit, type FormTree, type Question } from '../../rules/tree';
import { readTimes } from './series-target';
import type { Slot, Target } from './target';
import { MarkError, numbersOf, WHISKERS, whiskersOf, type Whiskers } from './whiskers';

type Form = {
  tree: FormTree;
  apply: (edits: Edit[]) => void;
  prepareUndo: (inverse: Edit[], places: Edit[]) => () => void;
};
/** `points` are the clicks so far on the bar of `index`. */
type Position = { find?: () => Target | undefined; whiskers?: Whiskers; times: string; index: number; points: Point[] };
/** A skip has no point. */
type Step = { from: Position; point?: Point; marks: Mark[]; written: Edit[]; previous: Edit[]; undo?: () => void };
/** What the reviewer is asked for. A click is refused unless it belongs to the calibration or there is a slot. */
type Next = { prompt: string; calibrates?: Point[]; slot?: Slot; asksForScale?: boolean };

const holdsNumbers = ({ kind, measures }: Question) =>
  measures === 'notReported' || (measures !== 'time' && ['integer', 'decimal', 'series'].includes(kind));

export class FigureReading {
  page?: number;
  readonly ticks: Point[] = [];
  /** Empty, or the tick that shows whether the axis is logarithmic. It is not stored with the marks. */
  readonly third: Point[] = [];
  /** Of the two ticks and the third. */
  readonly values = ['', '', ''];
  /** What the reviewer said. It overrules the third tick. */
  statedScale?: Scale;
  /** Undefined unless the figure is tilted. */
  baseline?: Point[];
  position: Position = { times: '', index: 0, points: [] };
  /** The list that each click of the calibration went to. */
  #clicked: Point[][] = [];
  readonly #steps: Step[] = [];
  /** The steps to repeat once the axis is corrected. */
  #suspended: Step[] = [];

  constructor(
    readonly form: Form,
    readonly sha256: string,
  ) {}

  get axis(): Axis {
    return { ...this.#linearAxis, logarithmic: this.#scale === 'logarithmic' };
  }

  get thirdTick(): Tick | undefined {
    return this.third[0] && this.#tickAt(this.third[0], 2);
  }

  get isCalibrated(): boolean {
    return this.ticks.length === 2 && !axisProblem(this.axis) && Boolean(this.#scale);
  }

  /** Numbers were read with this axis, so it changes only after `correctAxis`. */
  get isInUse(): boolean {
    return this.#steps.length > 0;
  }

  get isBeingCorrected(): boolean {
    return this.#suspended.length > 0;
  }

  get marks(): Mark[] {
    return this.#steps.flatMap(({ marks }) => marks);
  }

  get lastPoint(): Point | undefined {
    return this.isInUse ? this.#steps.at(-1)!.point : this.#clicked.at(-1)?.at(-1);
  }

  get target(): Target | undefined {
    return this.position.find?.();
  }

  /** Undefined until the reviewer has said it, and again when it does not suit the target. */
  get whiskers(): Whiskers | undefined {
    const { target } = this;
    const possible = target ? whiskersOf(target.question) : [];
    return possible.find((kind) => (possible.length === 1 || kind === this.position.whiskers) && target!.holds(kind));
  }

  get next(): Next {
    const { ticks, baseline } = this;
    if (ticks.length === 0) return { prompt: 'Click a tick of the axis, and type its value.', calibrates: ticks };
    if (ticks.length === 1) return { prompt: 'Click a tick at the other end, and type its value.', calibrates: ticks };
    if (baseline && baseline.length < 2)
      return { prompt: `Click ${baseline[0] ? 'the far' : 'one'} end of the other axis.`, calibrates: baseline };
    const problem = axisProblem(this.axis);
    if (problem) return { prompt: problem };
    if (!this.#scale) return { ...this.#nextForScale(), asksForScale: true };
    return this.isBeingCorrected ? { prompt: 'Correct the axis, then press “Fill in again”.' } : this.#nextBar();
  }

  /** A doubt that does not stop the reading. */
  get warning(): string | undefined {
    if (!this.isCalibrated) return undefined;
    if (this.isInUse && this.lastPoint && Math.abs(fractionAt(this.axis, this.lastPoint) - 0.5) > 1)
      return 'The last mark is far outside the ticks. Another panel needs a new axis.';
    const shown = this.#shownByThird;
    if (shown?.scale && shown.scale !== this.#scale) return `The third tick fits a ${shown.scale} axis.`;
    if (this.target?.question.kind === 'integer') return 'This cell holds a count. The axis must not be in percent.';
    return mayBeTilted(this.axis)
      ? 'The ticks are not in line. If the figure slants against the dotted lines, use “Tilted”.'
      : undefined;
  }

  setTilted(isTilted: boolean): void {
    this.#clicked = this.#clicked.filter((list) => list !== this.baseline);
    this.baseline = isTilted ? [] : undefined;
  }

  startAt(find: Position['find']): void {
    const times = find?.()?.times?.join(', ') || this.position.times;
    this.position = { ...this.position, find, times, index: 0, points: [] };
  }

  setTimes(times: string): void {
    this.position = { ...this.position, times, points: [] };
  }

  /** The methods below throw a MarkError if they refuse. */
  chooseWhiskers(whiskers: Whiskers): void {
    const { target } = this;
    this.position = { ...this.position, whiskers, points: this.position.points.slice(0, whiskers === 'none' ? 0 : 1) };
    if (target && !target.holds(whiskers)) this.form.apply(target.adapt(whiskers));
  }

  mark(page: number, point: Point): void {
    if ((this.ticks.length > 0 || this.isBeingCorrected) && page !== this.page)
      throw new MarkError(`The axis is on page ${this.page}. Press “New axis” for another figure.`);
    if (!isOnPage(point)) return;
    this.page = page;
    const { calibrates } = this.next;
    if (!calibrates) return void this.#steps.push(this.#read(point));
    calibrates.push(point);
    this.#clicked.push(calibrates);
  }

  /** Moves the last mark, and with it the numbers that it gave. */
  move(point: Point): void {
    const step = this.#steps.at(-1);
    if (!this.lastPoint || !isOnPage(point)) return;
    if (!step) return void this.#clicked.at(-1)!.splice(-1, 1, point);
    this.#refuseIfEdited([step]);
    const { position, lastPoint } = this;
    try {
      this.position = step.from;
      Object.assign(step, { ...this.#read(point), previous: step.previous, undo: step.undo });
    } finally {
      this.position = { ...position, points: position.points.map((each) => (each === lastPoint ? step.point! : each)) };
    }
  }

  /** Leaves the rest of this bar as it is. */
  skip(): void {
    this.#steps.push({ from: this.position, marks: [], written: [], previous: [] });
    this.position = { ...this.position, index: this.position.index + 1, points: [] };
  }

  undo(): void {
    const step = this.#steps.at(-1);
    if (!step) return void this.#clicked.pop()?.pop();
    this.#refuseIfEdited([step]);
    step.undo?.();
    this.position = this.#steps.pop()!.from;
  }

  /** Withdraws the numbers that this axis gave, and keeps their marks for `fillAgain`. */
  correctAxis(): void {
    this.#refuseIfEdited(this.#steps, 'A number was edited since. Press “New axis”, and read the figure again.');
    this.#suspend([...this.#steps]);
  }

  /** Reads all marks with the corrected axis, or none. */
  fillAgain(): void {
    const steps = this.#suspended.splice(0);
    try {
      for (const { from, point } of steps) {
        this.position = from;
        if (point) this.#steps.push(this.#read(point));
        else this.skip();
      }
    } catch (error) {
      this.#suspend(steps);
      throw error;
    }
  }

  #tickAt(point: Point, at: number): Tick {
    return { ...point, value: readNumber('decimal', this.values[at]!).number ?? '' };
  }

  get #linearAxis(): Axis {
    const ticks = this.ticks.map((tick, at) => this.#tickAt(tick, at));
    return { ticks, logarithmic: false, ...(this.baseline?.[0] && { baseline: [...this.baseline] }) };
  }

  get #fitsBothScales(): boolean {
    return this.ticks.length === 2 && !axisProblem(this.#linearAxis) && mayBeLogarithmic(this.#linearAxis);
  }

  get #shownByThird(): ReturnType<typeof scaleFrom> | undefined {
    return this.thirdTick && this.#fitsBothScales ? scaleFrom(this.#linearAxis, this.thirdTick) : undefined;
  }

  /** Undefined while it is in doubt. Nothing is read until then. */
  get #scale(): Scale | undefined {
    return this.statedScale ?? (this.#fitsBothScales ? this.#shownByThird?.scale : 'linear');
  }

  #nextForScale(): Next {
    const problem = this.#shownByThird?.problem;
    if (problem) return { prompt: problem };
    const prompt = 'Is the axis logarithmic? Click a third tick or the reference line, and type its value.';
    return { prompt, calibrates: this.third };
  }

  #suspend(steps: Step[]): void {
    while (this.isInUse) this.undo();
    this.#suspended = steps;
  }

  /** Undoing `steps` must not discard what was typed after or between them. */
  #refuseIfEdited(steps: Step[], message = 'The last number was edited since. Change it in the form.'): void {
    const undone = new Map<string, Edit>();
    const content = (edit?: Edit) => contentOf(edit?.value === undefined ? undefined : edit);
    const isIntact = (edit: Edit) =>
      content(edit) === content(undone.get(keyOf(edit)) ?? this.form.tree.answerAt(edit));
    for (const { written, previous } of [...steps].reverse()) {
      if (!written.every(isIntact)) throw new MarkError(message);
      for (const edit of previous) undone.set(keyOf(edit), edit);
    }
  }

  #nextBar(): Next {
    const { target, whiskers } = this;
    const { index, points } = this.position;
    if (!target) return { prompt: 'In the form, click the first cell or the series to fill.' };
    if (!whiskers) return { prompt: 'Say what the whiskers show. Look in the legend or the methods.' };
    const times = target.times ? readTimes(this.position.times) : [];
    if (!times) return { prompt: 'List the times in rising order, such as 0, 0.5, 7.' };
    const slot = target.slot(index, times);
    if (!slot) return { prompt: 'That was the last. To go on, click another cell or series in the form.' };
    if (points.length > 0)
      return { prompt: `“${slot.name}”: click ${WHISKERS[whiskers].clicks[points.length - 1]}.`, slot };
    return {
      prompt: `Click “${slot.name}”.${slot.previous === undefined ? '' : ` This replaces ${String(slot.previous)}.`}`,
      slot,
    };
  }

  #read(point: Point): Step {
    const { axis, whiskers, position: from, sha256 } = this;
    const { tree } = this.form;
    const { prompt, slot } = this.next;
    if (!slot || !whiskers) throw new MarkError(`Nothing was filled in. ${prompt}`);
    const points = [...from.points, point];
    const numbers = numbersOf(axis, whiskers, points);
    const marks = whiskers === 'halfCi' || numbers.length === 1 ? numbers.map(({ mark }) => mark) : [point];
    if (!marks.every(isOnPage)) throw new MarkError('The other end of this interval would be off the page.');
    const edits = slot.edits(numbers, { sha256, page: this.page!, axis, whiskers });
    // A row that the click created stays when it is undone, because more may have been typed into it.
    const written = edits.filter((edit) => holdsNumbers(tree.questions.get(edit.question)!));
    const previous = written.map(({ question, path }) => ({ ...tree.answerAt({ question, path }), question, path }));
    this.form.apply(edits);
    const isComplete = points.length > WHISKERS[whiskers].clicks.length;
    this.position = isComplete ? { ...from, index: from.index + 1, points: [] } : { ...from, points };
    return { from, point, marks, written, previous, undo: this.form.prepareUndo(previous, written) };
  }
}
