# The contract tests: a client generated from api/openapi.yaml calls the real daemon, and the description is the judge
# of every answer.

CLIENT      = $(BUILD)/http
CLIENT_SRCS = $(filter-out tests/http/node_modules/%,$(wildcard tests/http/*.ts tests/http/*/*.ts tests/http/*/*/*.ts))

CHECK_STAGES += api lint-api check-client

.PHONY: check-client

# Tests are not type-checked, so it is enough to strip their types.
STRIP_TYPES = web/node_modules/.bin/esbuild --format=esm --target=es2022 --sourcemap --log-level=warning

$(CLIENT)/compiled: $(CLIENT_SRCS) $(NODE_MODULES)/.package-lock.json web/node_modules/.package-lock.json
	@echo '  ESBUILD tests/http'
	@mkdir -p $(@D) && rm -rf $(@D)/upgrade $(@D)/*.js $(@D)/support/*.js
	@ln -sfn $(abspath $(NODE_MODULES)) $(@D)/node_modules
	@printf '{"type":"module"}\n' >$(@D)/package.json
	@$(STRIP_TYPES) --outbase=tests/http --outdir=$(@D) $(CLIENT_SRCS)
	@touch $@

$(BUILD)/tools/nginx:
	@tools/fetch-debian-program nginx /usr/sbin/nginx $(@D)

check-client check-frontend check-mongodb: $(BUILD)/tools/nginx
check-client check-frontend check-mongodb: export PATH := $(PATH):$(abspath $(BUILD))/tools

## make check-client    the API by a generated client, and the front end's client, against the real daemon (PROFILE=test)
check-client: $(CLIENT)/compiled $(PROGRAMS)
	@NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) tests/http/run -t $(BUILD)/totals/$@@$(PROFILE) $(CLIENT) $(FRONTEND_TESTS)
