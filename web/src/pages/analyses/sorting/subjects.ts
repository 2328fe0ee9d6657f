// What can be sorted, and the words for it.
import type { Step } from './sorting';

export type Subject = {
  path: 'arms' | 'outcomes' | 'times';
  /** Names the unsaved changes. Outcomes and times are stored together, so they share theirs. */
  draft: 'arm sorting' | 'name sorting';
  tab: string;
  title: string;
  lead: string;
  /** What names are sorted into. */
  group: string;
  exceptionHint: string;
};

/** A step, with the tab on which it was taken. */
export type TabStep = Step & { path: Subject['path'] };

export const ARMS: Subject = {
  path: 'arms',
  draft: 'arm sorting',
  tab: 'Arms',
  title: 'Group the arms',
  lead: 'Tick the names that mean the same, and put them into one intervention. This applies to all analyses.',
  group: 'Intervention',
  exceptionHint: 'For a name that means something else there, such as a “Control” that was an active drug.',
};

export const OUTCOMES: Subject = {
  path: 'outcomes',
  draft: 'name sorting',
  tab: 'Outcomes',
  title: 'Group the outcomes',
  lead: 'Tick the names that mean the same, and put them into one outcome. Saving keeps the other boxes as they are.',
  group: 'Outcome',
  exceptionHint: 'For a name that means something else there, such as a “Death” that counted only cardiac deaths.',
};

export const TIMES: Subject = {
  path: 'times',
  draft: 'name sorting',
  tab: 'Times',
  title: 'Group the times',
  lead: 'Tick the names that mean the same time, and put them into one, such as “8 weeks”. Saving keeps the other boxes as they are.',
  group: 'Time',
  exceptionHint: 'For a name whose length differs between studies, such as “End of treatment”.',
};
