"""Prints the seconds that scikit-learn takes to fit ASReview's default model and score every line of the input.

The first argv[1] lines are labelled, and every twentieth of them is included.
"""
import sys
import time

import numpy
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.svm import LinearSVC


def main(labelled: int) -> None:
    features = TfidfVectorizer(ngram_range=(1, 2), sublinear_tf=True, max_df=0.95).fit_transform(sys.stdin)
    labels = numpy.arange(labelled) % 20 == 0
    weights = numpy.where(labels, 1, labels.sum() / (9.8 * (~labels).sum()))
    seconds: list[float] = []
    for _ in range(5):
        start = time.perf_counter()
        model = LinearSVC(C=0.11, dual=True).fit(features[:labelled], labels, weights / weights.mean())
        model.decision_function(features)
        seconds.append(time.perf_counter() - start)
    print(numpy.median(seconds))


main(int(sys.argv[1]))
