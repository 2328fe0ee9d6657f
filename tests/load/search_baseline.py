"""The baseline of make bench-search: Python's csv module and SQLite FTS5.

Usage: search_baseline.py CSV DATABASE QUERY...
Prints JSON: the seconds to load the file, and each query's total and median time for a page with that total.
"""
import csv
import json
import sqlite3
import statistics
import sys
import time

ROUNDS = 9


def load(database, path):
    database.executescript("""
        CREATE TABLE study (title, abstract, author, journal, year INTEGER, doi UNIQUE);
        CREATE VIRTUAL TABLE words USING fts5(title, abstract, author, journal, content=study);
    """)
    with open(path, newline="", encoding="utf-8") as file, database:
        rows = csv.reader(file)
        next(rows)
        database.executemany("INSERT INTO study VALUES (?, ?, ?, ?, ?, ?)", rows)
        database.execute("INSERT INTO words (words) VALUES ('rebuild')")


def measure(database, query):
    match = f"-journal : ({query})"  # as in the daemon, a term without a field does not match the journal
    times = []
    for _ in range(ROUNDS):
        start = time.perf_counter()
        database.execute("SELECT * FROM words(?) ORDER BY rowid LIMIT 50", [match]).fetchall()
        (total,) = database.execute("SELECT count(*) FROM words(?)", [match]).fetchone()
        times.append(time.perf_counter() - start)
    return {"query": query, "total": total, "ms": 1000 * statistics.median(times)}


def main(csv_path, database_path, *queries):
    start = time.perf_counter()
    database = sqlite3.connect(database_path)
    load(database, csv_path)
    seconds = time.perf_counter() - start
    json.dump({"seconds": seconds, "queries": [measure(database, query) for query in queries]}, sys.stdout)


if __name__ == "__main__":
    main(*sys.argv[1:])
