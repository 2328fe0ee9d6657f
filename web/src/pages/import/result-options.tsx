/** The value of an option that gives a column its meaning in a table of results starts with this. */
export const RESULT_PREFIX = 'result:';

const DESCRIPTIONS = {
  study: 'Name of the study',
  arm: 'Arm',
  outcome: 'Outcome',
  time: 'Time point',
  subgroup: 'Subgroup of participants',
  estimate: 'Effect estimate',
  ciLower: 'Lower confidence limit',
  ciUpper: 'Upper confidence limit',
  correlation: 'Correlation',
};
const NUMBERS = { events: 'Events', participants: 'Participants', mean: 'Mean', sd: 'SD', se: 'SE' };
const ARMS = { '': '', '@treatment': ' of the intervention arm', '@control': ' of the control arm' };

export function ResultOptions() {
  const numbers = Object.entries(ARMS).flatMap(([arm, ofArm]) =>
    Object.entries(NUMBERS).map(([number, name]) => [number + arm, name + ofArm]),
  );
  return (
    <optgroup label="In a table of results">
      {[...Object.entries(DESCRIPTIONS), ...numbers].map(([meaning, name]) => (
        <option value={RESULT_PREFIX + meaning}>{name}</option>
      ))}
    </optgroup>
  );
}
