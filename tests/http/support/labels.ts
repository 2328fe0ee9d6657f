// The labels that a review's outcomes, options and units have at present, and what each label refers to.

/** A label is unique among the listed things of its kind. A removed or typed thing may share it with a listed one. */
export type Labelled = {
  id: string;
  kind: 'outcome' | 'option' | 'unit';
  label: string;
  state: 'listed' | 'removed' | 'typed';
};
type Kind = Labelled['kind'];

/** No sentence of the service has these words. */
const FIRST: Record<Kind, string[]> = {
  outcome: ['Death', 'Cure', 'Stroke', 'Survival', 'Pain', 'Sleep', 'Rash'],
  option: ['Hospital', 'Home', 'Clinic'],
  unit: ['mm', 'minutes'],
};
/** These contain the separators of composed names. */
const SPARE: Record<Kind, string[]> = {
  outcome: ['Fever, severe', 'Nausea at night', 'Cough at rest, dry'],
  option: ['School, rural', 'Ward at sea'],
  unit: ['cm, at rest'],
};

export class Labels {
  /** An id is the first label, in lower case. */
  private readonly all = (Object.keys(FIRST) as Kind[]).flatMap((kind) =>
    FIRST[kind].map((label): Labelled => ({
      id: label.toLowerCase(),
      kind,
      label,
      state: label === 'Rash' ? 'typed' : 'listed',
    })),
  );

  get = (id: string) => this.all.find((each) => each.id === id)!;
  of = (id: string) => this.get(id).label;
  listed = (kind: Kind) => this.all.filter((each) => each.kind === kind && each.state === 'listed');
  namesakes = (one: Labelled) => this.all.filter((each) => each !== one && each.label === one.label);

  /** Labels that nothing has at present. Some of them are former ones. */
  unused = (kind: Kind) =>
    [...FIRST[kind], ...SPARE[kind]].filter((name) => !this.all.some(({ label }) => label === name));

  swap(one: Labelled, other: Labelled): void {
    [one.label, other.label] = [other.label, one.label];
  }

  private printed(one: Labelled): string {
    return one.state !== 'listed' && this.namesakes(one).length > 0 ? `${one.label} (${one.state})` : one.label;
  }

  /** Replaces each present label by the id in angle brackets. An outdated label stays, or gets another's id. */
  masked = (text: string): string => {
    const ids = new Map(this.all.map((each) => [this.printed(each).toLowerCase(), each.id]));
    const labels = [...Object.values(SPARE).flat(), String.raw`\w+`].join('|');
    return text.replace(new RegExp(String.raw`(?:${labels})(?: \((?:removed|typed)\))?`, 'gi'), (word) => {
      const id = ids.get(word.toLowerCase());
      return id === undefined ? word : `<${id}>`;
    });
  };

  toString = () => this.all.map((each) => `${each.id}=${this.printed(each)}`).join(', ');
}
