# Comparisons with PostgreSQL, a Node service and the previous release. tests/load/README.md has the method.

PEERS         = $(BUILD)/peers
PEERS_MODULES = tests/load/peers/node_modules
PEERS_RELEASE = $(PEERS)/released/0.2.0/evidenced

CHECK_FULL_STAGES += peers-types

.PHONY: bench-peers peers-types

peers-types: $(PEERS_MODULES)/.package-lock.json
	@echo '  TSC tests/load/peers'
	@$(PEERS_MODULES)/.bin/tsc -p tests/load/peers --outDir $(PEERS)
	@ln -sf $(abspath $(PEERS_MODULES) tests/load/peers/package.json) $(PEERS)

# Optimised like this build. Those in RELEASES_DIR are not.
$(PEERS)/released/%/evidenced:
	$(call build-release,$(CFLAGS),$(LDFLAGS))

bench-peers: BENCH_SECONDS = 5
bench-peers: BENCH_ROUNDS = 3

## make bench-peers     compare with PostgreSQL, Node and the previous release; BENCH_ONLY=peer-save-one BENCH_SECONDS=5 BENCH_ROUNDS=3
bench-peers: peers-types $(BENCH) $(PROGRAMS) mongodb-tool $(PEERS_RELEASE)
	@[ $(PROFILE) = release ] || { echo 'make bench-peers needs PROFILE=release' >&2; exit 1; }
	@mkdir -p $(BUILD)/bench
	@cd tests/load/peers && $(NODE) $(abspath $(PEERS)/bench.js $(BUILD)/bench $(O) $(PEERS_RELEASE)) \
	    $(BENCH_SECONDS) $(BENCH_ROUNDS) '$(BENCH_ONLY)'
