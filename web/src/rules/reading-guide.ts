// The reading tips and search terms of an appraisal item. Pure.
import type { Schemas } from '@evidenced/client';
import type { ShippedTool } from './appraisal';
import { parseTerms } from './terms';
import type { Question } from './tree';

export type Guide = Required<Schemas['ReadingGuide']>;
/** A guide as it is typed: a tip on each line, and a list of terms. */
export type GuideTexts = Record<keyof Guide, string>;

/** Lengths are in characters. The daemon's limits in bytes leave room for three bytes each. */
export const GUIDE_LIMITS = { tips: 5, tipLength: 200, terms: 50, termLength: 60 };

const whole = ({ tips = [], terms = [] }: Schemas['ReadingGuide'] = {}): Guide => ({ tips, terms });

/** A tool or item that a form has twice gets a number after its id: `rob2_2` is a copy of `rob2`. */
export const originalId = (id: string): string => id.replace(/_\d+$/, '');

/** The shipped tips and terms are looked up by the item's id, so a form that stores none has them too. */
export function shippedGuide(itemId: string, catalogue: ShippedTool[]): Guide {
  const find = (wanted?: string) => catalogue.flatMap(({ items }) => items).find(({ id }) => id === wanted);
  const item = find(originalId(itemId));
  return whole(item?.guide ?? find(item?.guideOf)?.guide);
}

export const guideOf = ({ id, guide }: Question, catalogue: ShippedTool[]): Guide =>
  guide ? whole(guide) : shippedGuide(id, catalogue);

export const textsOf = ({ tips, terms }: Guide): GuideTexts => ({ tips: tips.join('\n'), terms: terms.join(', ') });

/**
 * The item with what was typed. It stores no copy of the shipped guide, so that it follows later releases.
 * Throws a message for the user if the guide is over a limit.
 */
export function withGuide(item: Question, typed: GuideTexts, catalogue: ShippedTool[]): Question {
  const tips = typed.tips.split('\n').flatMap((line) => line.trim() || []);
  const terms = parseTerms(typed.terms);
  function check(texts: string[], noun: string, most: number, length: number) {
    if (texts.length > most || texts.some((text) => text.length > length))
      throw new Error(`“${item.label}” can have ${most} ${noun} of up to ${length} characters each.`);
  }
  check(tips, 'tips', GUIDE_LIMITS.tips, GUIDE_LIMITS.tipLength);
  check(terms, 'terms', GUIDE_LIMITS.terms, GUIDE_LIMITS.termLength);
  const isShipped = JSON.stringify({ tips, terms }) === JSON.stringify(shippedGuide(item.id, catalogue));
  return { ...item, guide: isShipped ? undefined : { tips, terms } };
}
