RANKING_STUDIES ?= 100000

.PHONY: bench-ranking bench-ranking-scale

## make bench-ranking   loss and stopping of priority screening on the searches in EVIDENCED_TEST_DATA; BENCH_ONLY=Kitchenham
bench-ranking: RANKING_JOB = replay
## make bench-ranking-scale  its time and memory, against scikit-learn if installed; RANKING_STUDIES=100000 STORE=mongodb
bench-ranking-scale: RANKING_JOB = scale $(RANKING_STUDIES)

bench-ranking bench-ranking-scale: $(CLIENT)/compiled $(PROGRAMS) $(if $(filter mongodb,$(STORE)),mongodb-tool)
	@mkdir -p $(BUILD)/bench
	@EVIDENCED_BIN=$(abspath $(O)) BENCH_ONLY='$(BENCH_ONLY)' $(if $(filter mongodb,$(STORE)),$(ON_MONGODB)) \
	    $(NODE) $(CLIENT)/ranking_bench.js $(BUILD)/bench/$(@:bench-%=%).json $(RANKING_JOB)
