"""Reads this folder's data, and saves your results for evidenced. It needs only the standard library. Do not edit it."""

import csv
import math
import numbers
import re
import shutil
import uuid
from pathlib import Path

__all__ = ["ev_columns", "ev_data", "ev_natural", "ev_save"]

_FOLDER = Path(__file__).resolve().parent
_NUMBER = re.compile(r"[-+]?([0-9]+\.?[0-9]*|\.[0-9]+)([eE][-+]?[0-9]+)?")
# In the file, an apostrophe keeps a spreadsheet from running text such as +/+ as a formula.
_SIGN = "[-=+@\uff1d\uff0b\uff0d\uff20]"
_GUARD = re.compile(f"^'(?='*(?![-+]([0-9]+[.]?[0-9]*|[.][0-9]+)$){_SIGN})|(?<=;)'(?='*\"*{_SIGN})")
# In a copy, this empty column says that everything was read, so that a new column outdates the result too.
_ALL_COLUMNS = "all_columns"
_TEXTS = ["term", "measure", "interval"]
_NUMBERS = ["estimate", "conf.low", "conf.high", "p.value", "studies", "participants", "digits"]
_copies = {}  # by input: its rows as they were first read, and the columns asked for


def _read(name):
    inputs = sorted(path.stem for path in (_FOLDER / "data").glob("*.csv"))
    if name not in inputs:
        raise ValueError(f'There is no input "{name}". This folder has: {", ".join(inputs)}')
    with open(_FOLDER / "data" / f"{name}.csv", encoding="utf-8-sig", newline="") as file:
        rows = list(csv.reader(file))
    if not rows or "study_id" not in rows[0] or any(len(row) != len(rows[0]) for row in rows):
        raise ValueError(f"data/{name}.csv was changed, perhaps by Excel. Download the folder again.")
    return rows


def _cells(rows, column):
    if column not in rows[0]:
        return [""] * (len(rows) - 1)
    at = rows[0].index(column)
    return [row[at] for row in rows[1:]]


def _typed(cells, column):
    cells = [_GUARD.sub("", cell) for cell in cells]
    if column in ("study_id", "study") or not all(cell == "" or _NUMBER.fullmatch(cell) for cell in cells):
        return cells
    return [None if cell == "" else int(cell) if cell.lstrip("+-").isdigit() else float(cell) for cell in cells]


def ev_columns(name):
    """The names of the columns of data/NAME.csv."""
    return [column for column in _read(name)[0] if column != _ALL_COLUMNS]


def ev_data(name, columns=None, optional=()):
    """data/NAME.csv as a list of dicts, always with study_id and study. pandas.DataFrame takes it as it is.

    Your result becomes outdated when a cell that you read changes, so name only the columns that you need.
    The `optional` ones may be missing, and outdate it when they appear.
    An empty number is None, and empty text is "".
    """
    rows = _read(name)
    offered = [column for column in rows[0] if column != _ALL_COLUMNS]
    watched = [_ALL_COLUMNS] if columns is None else list(optional)
    wanted = offered if columns is None else [*columns, *(column for column in watched if column in offered)]
    columns = list(dict.fromkeys(["study_id", "study", *wanted]))
    unknown = [column for column in columns if column not in offered]
    if unknown:
        raise ValueError(f'The input "{name}" has no column {", ".join(unknown)}. It has: {", ".join(offered)}')
    first, asked = _copies.setdefault(name, (rows, {}))
    if first != rows:
        raise ValueError(f"data/{name}.csv changed after it was read. Restart Python, and run the whole script again.")
    asked.update(dict.fromkeys(columns + watched))
    return [dict(zip(columns, row)) for row in zip(*(_typed(_cells(rows, column), column) for column in columns))]


def ev_natural(effect, scale):
    """An effect on its usual scale, such as a ratio from its logarithm."""
    return {
        "linear": float,
        "log": math.exp,
        "logit": lambda x: 1 / (1 + math.exp(-x)),
        "fisherZ": math.tanh,
        "doubleArcsine": lambda x: math.sin(min(max(x, 0), math.pi / 2)) ** 2,
    }[scale](effect)


def _write_csv(rows, path):
    with open(path, "w", encoding="utf-8", newline="") as file:
        csv.writer(file, quoting=csv.QUOTE_ALL).writerows(rows)


def _is_missing(cell):
    return cell is None or (isinstance(cell, numbers.Real) and math.isnan(cell))


def _records(table):
    return table.to_dict("records") if hasattr(table, "to_dict") else list(table)


def _value_cell(value, column):
    cell = value.get(column)
    if _is_missing(cell) and column not in ("term", "estimate"):
        return ""
    if cell is None:
        raise ValueError("Each of `values` needs a term and an estimate.")
    if column in _TEXTS:
        return str(cell)
    if not isinstance(cell, numbers.Real) or not math.isfinite(cell):
        raise ValueError(f'The {column} of "{value["term"]}" is not a finite number.')
    return f"{cell:.15g}"


def _write_values(values, path):
    columns = _TEXTS + _NUMBERS
    rows = [[_value_cell(value, column) for column in columns] for value in _records(values)]
    terms = [row[0] for row in rows]
    for term in terms:
        if terms.count(term) > 1:
            raise ValueError(f'The term "{term}" is repeated.')
    _write_csv([columns, *rows], path)


def _shown(cell):
    """A number that was rounded keeps its decimals. Others get three significant digits."""
    if _is_missing(cell):
        return ""
    if not isinstance(cell, float):
        return str(cell)
    return f"{cell:.15g}" if cell == round(cell, 4) else f"{cell:.0f}" if abs(cell) >= 100 else f"{cell:.3g}"


def _write_table(table, path):
    if hasattr(table, "reset_index") and (table.index.dtype.kind != "i" or table.index.name):
        table = table.reset_index().rename(columns={"index": ""})
    records = _records(table)
    headings = list(dict.fromkeys(heading for record in records for heading in record))
    _write_csv([headings, *([_shown(record.get(heading)) for heading in headings] for record in records)], path)


def _write_figure(figure, stem):
    if hasattr(figure, "savefig"):
        figure.savefig(f"{stem}.png", dpi=300)
    elif Path(figure).suffix.lower() in (".png", ".jpg", ".jpeg"):
        shutil.copyfile(figure, f"{stem}{Path(figure).suffix.lower()}")
    else:
        raise ValueError(f"{figure} is not a PNG or JPEG file.")


def _checked(items, has_folders=False):
    """The names become those of files, which must work on every system."""
    names = [name.lower() for name, _ in items]
    for name, _ in items:
        parts = name.split("/") if has_folders else [name]
        is_bad = any(re.search(r'[\\/:*?"<>|\x00-\x1f]|^[. ]|[. ]$|^$', part) for part in parts)
        if is_bad or names.count(name.lower()) > 1:
            raise ValueError(f'The name "{name}" is repeated, or cannot be a file\'s.')
    return items


def _own_scripts(within=_FOLDER):
    """Not those of installed packages, of an earlier output, or of another download."""
    marks = ("pyvenv.cfg", "conda-meta", "Meta/package.rds", "evidenced.R")
    for path in sorted(within.iterdir()):
        if re.fullmatch(r"\..*|evidenced\.(R|py)|renv|packrat|output([- ][^.]*)?", path.name):
            continue
        if path.is_file() and path.suffix.lower() in (".py", ".r", ".rmd", ".qmd", ".stan", ".jags"):
            yield path
        elif path.is_dir() and not any((path / mark).exists() for mark in marks):
            yield from _own_scripts(path)


def _stored_path(script):
    """A script keeps its place in the folder, so that its imports work in the next download."""
    path = Path(script).parent.resolve() / Path(script).name
    return path.relative_to(_FOLDER).as_posix() if _FOLDER in path.parents else path.name


def _replace_output(fresh):
    output, old = _FOLDER / "output", _FOLDER / f"output-old-{uuid.uuid4().hex[:8]}"
    try:
        if output.exists():
            output.rename(old)
        fresh.rename(output)
    except OSError as error:
        if old.exists():
            old.rename(output)
        raise OSError("The folder `output` cannot be replaced. Close its files in other programs.") from error
    shutil.rmtree(old, ignore_errors=True)
    print("Saved the folder `output`. Drop it on the page in evidenced.")


def ev_save(values=None, tables=None, figures=None, scripts=None):
    """Replaces the folder `output`, which you then drop on the page.

    values   A list of dicts or a DataFrame, with term and estimate. Each may have conf.low, conf.high, p.value,
             measure, studies, participants, digits and interval (such as "95% CrI").
    tables   A dict of lists of dicts or of DataFrames, by name.
    figures  A dict of matplotlib figures or of paths of PNG or JPEG files, by name.
    scripts  Paths of the scripts to store. By default, those in this folder and its subfolders.
    """
    if not _copies:
        raise ValueError("Read the data with ev_data(), so that evidenced can tell when they change.")
    fresh = _FOLDER / f"output-new-{uuid.uuid4().hex[:8]}"

    def place(part, name):
        (fresh / part / name).parent.mkdir(parents=True, exist_ok=True)
        return fresh / part / name

    try:
        for name, (rows, asked) in _copies.items():
            _write_csv([list(asked), *zip(*(_cells(rows, column) for column in asked))], place("read", f"{name}.csv"))
        if values is not None:
            _write_values(values, fresh / "values.csv")
        for name, table in _checked(list((tables or {}).items())):
            _write_table(table, place("tables", f"{name}.csv"))
        for name, figure in _checked(list((figures or {}).items())):
            _write_figure(figure, place("figures", name))
        stored = [(_stored_path(path), path) for path in (_own_scripts() if scripts is None else scripts)]
        for name, path in _checked(stored, has_folders=True):
            place("scripts", name).write_bytes(Path(path).read_bytes() or b"\n")  # a run has no empty files
        _replace_output(fresh)
    finally:
        shutil.rmtree(fresh, ignore_errors=True)
