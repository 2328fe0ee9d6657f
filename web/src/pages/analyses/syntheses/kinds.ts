import { CountEditor } from '../counts/count-editor';
import { CountView } from '../counts/count-view';
import type { Definition, Kind } from './kind';

export const KINDS: Kind[] = [
  {
    member: 'counts',
    label: 'Count',
    action: 'Count the studies',
    hint: 'By one or two questions, as a table, bars or an evidence map.',
    Editor: CountEditor,
    View: CountView,
  },
];

export const kindOf = (definition: Definition) => KINDS.find(({ member }) => definition[member]);
