export const RESULT_NEEDS = 'What a result needs';

/** What every recipe needs, and what to do if the sheet does not have it. */
export function ResultNeeds() {
  return (
    <>
      <p>Above your columns, choose the one that names the study, and one of these:</p>
      <ul>
        <li>each arm’s mean, SD and n</li>
        <li>each arm’s events and n, or one group’s</li>
        <li>an estimate with its SE, variance or confidence limits</li>
        <li>a correlation or a proportion, with its n</li>
      </ul>
      <p>
        Nothing is calculated from t, F or p, from one group’s values before and after, across sheets, or by another
        formula, such as for an interaction or an absolute value. Estimates per 5 and per 10 units are not rescaled. If
        your sheet needs any of that, add two columns to it: <b>an estimate</b> and <b>its standard error</b>. Then
        choose the file again.
      </p>
    </>
  );
}
