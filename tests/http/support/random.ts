/** Whole numbers from 0 to just below the argument. One seed always gives the same. */
export function generator(seed: number) {
  let state = seed;
  return (below: number) => {
    state = (state * 48271) % 2147483647;
    return Math.floor(state / 7) % below;
  };
}
