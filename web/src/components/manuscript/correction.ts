// A saved version keeps the errors of its release. Each of its downloads begins with what the daemon says about them.
import type { Manuscript, Section } from './model';

export function withCorrection(manuscript: Manuscript, correction?: string): Manuscript {
  if (!correction) return manuscript;
  const notice: Section = {
    id: 'correction',
    level: 1,
    title: 'Correction',
    blocks: [{ kind: 'paragraph', runs: [{ kind: 'text', text: correction }] }],
  };
  return { ...manuscript, sections: [notice, ...manuscript.sections] };
}

export const markdownWithCorrection = (markdown: Blob, correction?: string): Blob =>
  correction ? new Blob([`> ${correction}\n\n`, markdown]) : markdown;
