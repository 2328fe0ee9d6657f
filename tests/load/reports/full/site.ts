// A generated review while features are added to it.
import { USUAL, type Review } from '../review.js';

export class Site {
  readonly included: string[];
  readonly excludedFullTexts: string[];
  readonly excludedAbstracts: string[];

  /** `studies` are those of `generate`. */
  constructor(
    readonly review: Review,
    readonly studies: string[],
    private readonly scale: number,
  ) {
    this.included = studies.slice(0, this.scaled(USUAL.included));
    this.excludedFullTexts = studies.slice(this.included.length, this.scaled(USUAL.fullTexts));
    this.excludedAbstracts = studies.slice(this.scaled(USUAL.fullTexts));
  }

  /** How many this review has of something that a usual one has `count` of. */
  scaled = (count: number) => Math.ceil(count * this.scale);

  /** The paths are below the project. */
  read = <View>(path: string, person = this.review.admin) => person.read<View>(`${this.review.path}/${path}`);

  post = <Receipt = { id: string }>(path: string, request: object = {}, person = this.review.admin) =>
    person.post<Receipt>(`${this.review.path}/${path}`, request);

  upload = <Receipt = { id: string }>(path: string, file: string, type?: string) =>
    this.review.admin.upload<Receipt>(`${this.review.path}/${path}`, file, type);
}
