"""A random-effects model with the Paule-Mandel estimator, and a cumulative analysis by year.

Unzip the folder, adapt this script to your protocol, and run it: python analysis.py
Then drop the folder `output` on the page in evidenced. evidenced.py describes the ev_ functions.
"""

from statistics import NormalDist

from evidenced import ev_data, ev_natural, ev_save

rows = ev_data("{input}", ["measure", "scale", "yi", "vi"], optional=["year", "subgroup", "in_total", "sample"])
rows = [row for row in rows if row["yi"] is not None]
# A study's rows in different subgroups may share participants. Then only one subgroup is taken: choose which.
part = rows[0].get("subgroup") if "in_total" in rows[0] else None
rows = [row for row in rows if part is None or row["subgroup"] == part]
if "sample" in rows[0]:
    raise SystemExit("The rows of this analysis are correlated, which this model does not allow for.")
rows.sort(key=lambda row: row.get("year") or float("inf"))


def weighted(rows, tau2):
    """The weighted mean, its variance, and the generalised Q."""
    weights = [1 / (row["vi"] + tau2) for row in rows]
    mean = sum(weight * row["yi"] for weight, row in zip(weights, rows)) / sum(weights)
    return mean, 1 / sum(weights), sum(weight * (row["yi"] - mean) ** 2 for weight, row in zip(weights, rows))


def pooled(rows):
    """The estimate and its 95% limits. Q falls as tau2 rises, so bisection finds where it equals k - 1."""
    low, high = 0, (max(row["yi"] for row in rows) - min(row["yi"] for row in rows)) ** 2
    for _ in range(60):
        middle = (low + high) / 2
        low, high = (middle, high) if weighted(rows, middle)[2] > len(rows) - 1 else (low, middle)
    mean, variance, _ = weighted(rows, low)
    margin = NormalDist().inv_cdf(0.975) * variance**0.5
    return [ev_natural(effect, rows[0]["scale"]) for effect in (mean, mean - margin, mean + margin)]


estimate, lower, upper = pooled(rows)
ev_save(
    values=[
        {
            "term": "Pooled effect" if part is None else f"Pooled effect, {part}",
            "measure": rows[0]["measure"],
            "estimate": estimate,
            "conf.low": lower,
            "conf.high": upper,
            "studies": len({row["study_id"] for row in rows}),
        }
    ],
    tables={
        "Cumulative analysis": [
            {"Study added": row["study"], "Estimate (95% CI)": "{:.2f} ({:.2f} to {:.2f})".format(*pooled(rows[: at + 1]))}
            for at, row in enumerate(rows)
        ]
    },
)
