// Line icons on a 16-pixel grid. They are decoration: their control carries the name.
const PATHS = {
  up: 'M4 10l4-4 4 4',
  down: 'M4 6l4 4 4-4',
  minus: 'M3 8h10',
  plus: 'M3 8h10M8 3v10',
  width: 'M2 3v10M14 3v10M4.5 8h7M6.5 6l-2 2 2 2M9.5 6l2 2-2 2',
  rotate: 'M13 8.5a5 5 0 1 1-1.5-4l1.5 1.5M13 2.5v3.5h-3.5',
  download: 'M8 2.5v8M5 7.5l3 3 3-3M3 13.5h10',
  check: 'M3.5 8.5l3 3 6-7',
};

export type IconName = keyof typeof PATHS;

export const Icon = ({ name }: { name: IconName }) => (
  <svg class="icon" viewBox="0 0 16 16" aria-hidden>
    <path d={PATHS[name]} />
  </svg>
);
