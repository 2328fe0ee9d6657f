// generate SCALE: stores the review with every feature in use, and prints its files.
import { storedReview } from './full_review.js';

const stem = await storedReview(Number(process.argv[2] ?? 1));
console.log(`${stem}.evdump has the review, and ${stem}.json its ids`);
