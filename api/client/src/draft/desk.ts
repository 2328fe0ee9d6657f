// What one tab knows of one draft: the session's newest version, the draft as the service has it, and what is typed.
// No network and no clock: every step is an assignment that can be read.
import {
  answered, changeOf, contentFrom, contentTo, difference, differing, elementsAbove, isElement, isEqual, isTakenAway, marksOf, keyOf, pick, placeOf,
  quotesOf, saysTheSame, withAllBelow, type Change, type Content, type Place,
} from './content.js';
import type {
  AnswerChange, AnswerMarks, AnswerMarksInput, AnswerValue, AnswerView, AutosaveReceipt, DraftView, PatchDraftRequest, PutDraftRequest, Quote, QuoteInput,
  SessionReceipt, SessionView,
} from './shapes.js';
import type { Schemas } from '../types.js';

/** The session's newest version; `versionId` null before the first. */
export type Base = {
  versionId: string | null;
  state: Schemas['SessionState'] | null;
  formVersion: number | null;
  answers: ReadonlyMap<string, AnswerView>;
};

/** The draft as the service has it. */
export type Stored = {
  etag: number;
  baseVersion: string | null;
  formVersion: number | null;
  holder: string | null;
  writeSeq: number;
  leaseGeneration: number;
  leaseExpiresAt: string | null;
  content: Content;
};

/** One autosave: the bytes that are sent, as often as it takes, and what it says. */
export type Write = {
  method: 'PUT' | 'PATCH';
  headers: Record<string, string>;
  body: string;
  writeSeq: number;
  /** All that is typed as of this write. */
  content: Content;
  /** What of it the service would keep as a copy. */
  sent: Content;
};

/** An answer as the person sees it. */
export type Shown = {
  question: string;
  path?: Place['path'];
  value: AnswerValue;
  notes?: string | null;
  quotes?: Quote[];
  marks?: AnswerMarks;
  /** Typed, and in no version yet. */
  isChanged: boolean;
  /** What the version says there, and whether that is outdated; null when it says nothing. */
  saved: AnswerView | null;
};

export function baseFrom(view: SessionView | null): Base {
  return {
    versionId: view?.versionId ?? null,
    state: view?.state ?? null,
    formVersion: view?.formVersion ?? null,
    answers: new Map((view?.answers ?? []).map(answer => [keyOf(answer), answer])),
  };
}

export function storedFrom(view: DraftView | null): Stored | null {
  if (view === null) return null;
  const { etag, baseVersion, formVersion, holder, writeSeq, leaseGeneration, leaseExpiresAt } = view;
  return { etag, baseVersion, formVersion, holder, writeSeq, leaseGeneration, leaseExpiresAt, content: contentFrom(view.content) };
}

export class Desk {
  base: Base;
  stored: Stored | null;
  typed: Map<string, Change>;
  readonly #holder: string;
  /** The published form version that is shown. */
  formVersion: number;
  /** Revisions of answers that were withdrawn since: still what a new answer there is typed from. */
  readonly #withdrawn = new Map<string, string>();
  /** What each element said when this page last saw it. */
  readonly #elements = new Map<string, AnswerChange>();
  #dirty = new Set<string>();
  #whole = false; // the next write says everything

  constructor(holder: string, formVersion: number, base: Base, stored: Stored | null) {
    this.#holder = holder;
    this.formVersion = formVersion;
    this.base = base;
    this.stored = stored;
    this.typed = new Map(stored?.content ?? []);
    this.#whole = stored !== null && stored.formVersion !== formVersion;
    this.#learn();
  }

  /* What the person does. */

  /** notes, quotes: left out, those that are there stay. So do marks, while the value does. */
  answer(place: Place, value: AnswerValue, notes?: string | null, quotes?: QuoteInput[], marks?: AnswerMarksInput | null): void {
    const key = keyOf(place);
    this.#bringBack(place);
    const known = this.base.answers.get(key);
    const before = this.typed.get(key);
    // What was typed before says what it was typed from; it may be older than the version, and then Save must ask.
    const from = before?.kind === 'answer' ? before.answer.baseRevision : known?.revision ?? this.#withdrawn.get(key) ?? null;
    const shown = this.shown(place);
    const change = answered(place, {
      value,
      notes: notes === undefined ? shown?.notes : notes,
      quotes: quotes ?? shown?.quotes,
      marks: marks === undefined && isEqual(value, shown?.value) ? shown?.marks : marks,
    }, from);
    // What was typed and taken back again is no change, unless another form has changed or taken back what the version says.
    if (known !== undefined && !known.outdated && saysTheSame(change, changeOf(known))) this.#drop(key);
    else this.#put(key, change);
  }

  /** Take an answer back; an element with all below it. */
  withdraw(place: Place): void {
    const key = keyOf(place);
    if (this.base.answers.has(key)) this.#put(key, { kind: 'withdrawn', place: placeOf(place) });
    else this.#drop(key);
    this.#dropBelow(key);
  }

  revert(place: Place): void {
    const key = keyOf(place);
    this.#drop(key);
    if (!this.base.answers.has(key)) this.#dropBelow(key);
  }

  /** The person has seen what the answer is now: what is typed there is typed from that. */
  rebase(place: Place, revision: string | null): void {
    const key = keyOf(place);
    const change = this.typed.get(key);
    if (change?.kind === 'answer') this.#put(key, { kind: 'answer', answer: { ...change.answer, baseRevision: revision } });
  }

  /** Forget what the service does not have. */
  forget(): void {
    this.typed = new Map(this.stored?.content ?? []);
    this.#compare();
  }

  /** Lay changes over what is typed. */
  lay(changes: Content, reverted: Iterable<string> = []): void {
    for (const [key, change] of changes) this.#put(key, change);
    for (const key of reverted) this.#drop(key);
    this.mend();
  }

  /**
   * What was typed in two places and comes together here, a copy and the draft say, may take an element away that the other
   * has text below. The text counts: a Save would be refused with it and without the element.
   */
  mend(): void {
    for (const change of [...this.typed.values()]) if (change.kind === 'answer') this.#bringBack(change.answer);
  }

  /** What stands at the place, typed or saved; null when nothing does. */
  shown(place: Place): Shown | null {
    const key = keyOf(place);
    const change = this.typed.get(key);
    if (change?.kind === 'withdrawn') return null;
    const saved = this.base.answers.get(key) ?? null;
    if (change === undefined && isTakenAway(place, this.typed)) return null;
    if (change !== undefined) {
      const { value, notes = null } = change.answer;
      return { ...placeOf(change.answer), value, notes, ...quotesOf(change.answer), ...marksOf(change.answer), isChanged: true, saved };
    }
    if (saved === null) return null;
    return { ...placeOf(saved), value: saved.value, notes: saved.notes ?? null, ...quotesOf(saved), ...marksOf(saved), isChanged: false, saved };
  }

  allShown(): Shown[] {
    const keys = new Map<string, Place>();
    for (const [key, answer] of this.base.answers) keys.set(key, answer);
    for (const [key, change] of this.typed) if (change.kind === 'answer') keys.set(key, change.answer);
    return [...keys.values()].map(place => this.shown(place)).filter(shown => shown !== null);
  }

  /* What the service does not have yet. */

  get isDirty(): boolean {
    return this.#dirty.size > 0;
  }

  get dirtyKeys(): ReadonlySet<string> {
    return this.#dirty;
  }

  /** Typed and not stored. */
  unsent(): Map<string, Change> {
    return pick(this.typed, this.#dirty);
  }

  get isHolder(): boolean {
    return this.stored?.holder === this.#holder;
  }

  /** The next write. Until it is answered there is no other. */
  nextWrite(stage: string): Write {
    const { stored } = this;
    const writeSeq = stored !== null && this.isHolder ? stored.writeSeq + 1 : 1;
    const declared = { baseVersion: this.base.versionId, holder: this.#holder, writeSeq };
    const content = new Map(this.typed);
    if (stored === null || this.#whole) {
      const body: PutDraftRequest = { stage, formVersion: this.formVersion, ...declared, content: contentTo(content) };
      const headers: Record<string, string> = stored === null ? { 'If-None-Match': '*' } : { 'If-Match': `"${stored.etag}"` };
      return { method: 'PUT', headers, body: JSON.stringify(body), writeSeq, content, sent: content };
    }
    const changed = difference(stored.content, content);
    const body: PatchDraftRequest = { ...declared, ...changed };
    return {
      method: 'PATCH', headers: { 'If-Match': `"${stored.etag}"` }, body: JSON.stringify(body),
      writeSeq, content, sent: contentFrom(changed.content),
    };
  }

  /* What the service says. */

  written(write: Write, receipt: AutosaveReceipt): void {
    this.leased(receipt);
    const { formVersion } = this.stored!;
    this.stored = { ...this.stored!, content: write.content, formVersion: write.method === 'PUT' ? this.formVersion : formVersion };
    this.#whole = false;
    this.#compare();
  }

  /** Who holds it, and what it is now, without its content. */
  leased(receipt: AutosaveReceipt): void {
    const { etag, baseVersion, holder, writeSeq, leaseGeneration, leaseExpiresAt } = receipt;
    const { content, formVersion } = this.stored ?? { content: new Map<string, Change>(), formVersion: null };
    this.stored = { etag, baseVersion, formVersion, holder, writeSeq, leaseGeneration, leaseExpiresAt, content };
  }

  /** Did the write arrive after all? */
  isLanded(write: Write, fresh: Stored | null): boolean {
    return fresh !== null && fresh.holder === this.#holder && fresh.writeSeq === write.writeSeq
      && differing(write.content, fresh.content).length === 0;
  }

  /** What was written last did arrive, and this is how it is stored. */
  landed(stored: Stored): void {
    this.stored = stored;
    this.#whole = false;
    this.#compare();
  }

  /** Begin anew with what the service has; what was typed and not stored is gone from here. */
  reset(base: Base, stored: Stored | null): void {
    this.base = base;
    this.stored = stored;
    this.typed = new Map(stored?.content ?? []);
    this.#whole = stored !== null && stored.formVersion !== this.formVersion;
    this.#learn();
    this.#compare();
  }

  /**
   * Go on from a draft that somebody else wrote meanwhile, on the same version: their changes and mine together. False,
   * and nothing is changed, when both changed one place and differ: that is for the person to decide.
   */
  merge(base: Base, stored: Stored | null): boolean {
    const theirs = stored?.content ?? new Map<string, Change>();
    const before = this.stored?.content ?? new Map<string, Change>();
    const clash = differing(before, theirs).some(key => this.#dirty.has(key) && !saysTheSame(theirs.get(key), this.typed.get(key)));
    if (clash) return false;
    const mine = this.unsent(), reverted = [...this.#dirty].filter(key => !this.typed.has(key));
    this.base = base;
    this.stored = stored;
    this.typed = new Map(theirs);
    for (const [key, change] of mine) this.typed.set(key, change);
    for (const key of reverted) this.typed.delete(key);
    this.#whole = true;
    this.#learn();
    this.#compare();
    this.mend();
    return true;
  }

  /** A Save or Complete of `sent` took effect: it is the version now, and what was typed since then goes on from there. */
  saved(sent: Content, receipt: SessionReceipt): void {
    const before = this.base.answers;
    const took = withAllBelow(sent, before), now = withAllBelow(this.typed, before);
    const revisions = new Map(receipt.answers.map(answer => [keyOf(answer), answer.revision]));
    // The receipt may also list an answer that was not sent: an arm's n that the service has now stored.
    const answers = new Map([...before].map(([key, answer]) => [key, { ...answer, revision: revisions.get(key) ?? answer.revision }]));
    for (const [key, change] of took) {
      const revision = answers.get(key)?.revision;
      if (change.kind === 'withdrawn' && revision !== undefined) this.#withdrawn.set(key, revision);
      if (change.kind === 'withdrawn') answers.delete(key);
      else answers.set(key, viewOf(change, revisions.get(key) ?? change.answer.baseRevision ?? ''));
    }
    this.#moved(receipt, answers);
    this.typed = new Map();
    for (const [key, change] of now) if (!saysTheSame(change, took.get(key))) this.#keepTyping(key, change);
    for (const key of took.keys()) if (!now.has(key)) this.#keepTaking(key, before.get(key));
    // What goes with an element needs no word of its own.
    for (const [key, change] of this.typed) {
      if (change.kind === 'withdrawn' && isTakenAway(change.place, this.typed)) this.typed.delete(key);
    }
    this.#compare();
  }

  /**
   * A version was made that says nothing of the draft, which is a copy at the service now. isKept: what it held stays typed
   * all the same, and is written anew. What was typed since stays in any case.
   */
  movedBeside(receipt: SessionReceipt, isKept: boolean): void {
    const left = isKept ? [] : this.stored?.content ?? [];
    for (const [key, change] of left) if (saysTheSame(change, this.typed.get(key))) this.typed.delete(key);
    this.#moved(receipt, this.base.answers);
    this.#compare();
  }

  #moved(receipt: SessionReceipt, answers: Base['answers']): void {
    this.base = { versionId: receipt.versionId, state: receipt.state, formVersion: receipt.formVersion, answers };
    this.stored = {
      holder: null, writeSeq: 0, leaseGeneration: 0, leaseExpiresAt: null, formVersion: null, ...this.stored,
      etag: receipt.draftEtag, baseVersion: receipt.versionId, content: new Map(),
    };
    this.#whole = this.stored.formVersion !== this.formVersion;
    this.#learn();
  }

  #keepTyping(key: string, change: Change): void {
    const known = this.base.answers.get(key);
    if (change.kind === 'withdrawn') {
      if (known !== undefined) this.typed.set(key, change);
      return;
    }
    const { answer } = change;
    this.typed.set(key, answered(answer, answer, known?.revision ?? answer.baseRevision));
  }

  /** Taken back since it was sent: what stood there before is a change of the version now. */
  #keepTaking(key: string, before: AnswerView | undefined): void {
    const known = this.base.answers.get(key);
    if (before !== undefined) this.typed.set(key, answered(before, before, known?.revision ?? before.revision));
    else if (known !== undefined) this.typed.set(key, { kind: 'withdrawn', place: placeOf(known) });
  }

  /** Text below an element that was taken away brings it back, as far as this page knows what it said. */
  #bringBack(place: Place): void {
    for (const element of elementsAbove(place)) {
      const key = keyOf(element), said = this.#elements.get(key);
      if (this.typed.get(key)?.kind === 'withdrawn') this.#drop(key);
      if (said === undefined || this.typed.has(key) || this.base.answers.has(key)) continue;
      this.#put(key, answered(element, said, this.#withdrawn.get(key) ?? said.baseRevision));
    }
  }

  #learn(): void {
    for (const answer of this.base.answers.values()) this.#learnOne(changeOf(answer));
    for (const change of this.typed.values()) this.#learnOne(change);
  }

  #learnOne(change: Change): void {
    if (change.kind === 'answer' && isElement(change.answer)) this.#elements.set(keyOf(change.answer), change.answer);
  }

  #dropBelow(element: string): void {
    for (const [key, change] of this.typed) {
      const place = change.kind === 'answer' ? change.answer : change.place;
      if (elementsAbove(place).some(above => keyOf(above) === element)) this.#drop(key);
    }
  }

  #put(key: string, change: Change): void {
    this.typed.set(key, change);
    this.#learnOne(change);
    this.#compareOne(key);
  }

  #drop(key: string): void {
    this.typed.delete(key);
    this.#compareOne(key);
  }

  #compareOne(key: string): void {
    const one = [key];
    const differs = differing(pick(this.stored?.content ?? new Map(), one), pick(this.typed, one)).length > 0;
    if (differs) this.#dirty.add(key);
    else this.#dirty.delete(key);
  }

  #compare(): void {
    this.#dirty = new Set(differing(this.stored?.content ?? new Map(), this.typed));
  }
}

function viewOf(change: Extract<Change, { kind: 'answer' }>, revision: string): AnswerView {
  const { value, notes } = change.answer;
  const place = placeOf(change.answer);
  return { question: place.question, ...(place.path ? { path: place.path } : {}), value, revision, ...(notes ? { notes } : {}), ...quotesOf(change.answer), ...marksOf(change.answer) };
}
