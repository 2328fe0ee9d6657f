# How often the hints find a planted slip, and flag a sound row. tests/analysis/hint_rates.c also takes other data.

HINT_RATES = $(O)/tests/analysis/hint_rates
HINT_SETS ?= trials

.PHONY: hint-rates

$(HINT_RATES): $(HINT_RATES).o $(LIB)
	@$(CC) $(ALL_LDFLAGS) -o $@ $< $(LIB) $(ALL_LIBS)

# hint-rates: on metadat's data sets, which need R; HINT_SETS=trials, small or ecology
hint-rates: $(HINT_RATES)
	@Rscript tests/analysis/hint_sets.R $(HINT_SETS) > $(HINT_RATES).csv
	@$(HINT_RATES) < $(HINT_RATES).csv

check-metafor: $(HINT_RATES)
