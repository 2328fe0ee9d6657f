# The replay of a larger published review. The smaller one runs with the other HTTP tests.

CHECK_FULL_STAGES += check-replay check-replay-mongodb

.PHONY: check-replay check-replay-mongodb

REPLAY = env EVIDENCED_REPLAY=large EVIDENCED_BIN=$(abspath $(O)) EVIDENCED_OPENAPI=api/openapi.yaml EVIDENCED_SEEN=/dev/null \
         $(NODE) --no-warnings $(CLIENT)/replay.test.js

## make check-replay    screen the 4,544 studies of a published review; also check-replay-mongodb (PROFILE=test)
check-replay check-replay-mongodb: $(CLIENT)/compiled $(PROGRAMS)
	@mkdir -p $(BUILD)/totals && echo 0 0 1 >$(BUILD)/totals/$@@$(PROFILE)
	@$(if $(filter %-mongodb,$@),$(ON_MONGODB)) $(REPLAY) >$(CLIENT)/$@.log 2>&1 || { cat $(CLIENT)/$@.log; exit 1; }
	@if grep -q ' pass 1$$' $(CLIENT)/$@.log; then echo 1 0 0 >$(BUILD)/totals/$@@$(PROFILE); else cat $(CLIENT)/$@.log; fi

check-replay-mongodb: mongodb-tool
