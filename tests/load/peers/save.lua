-- wrk script for server.ts. Each request saves ten neighbouring answers under a new command id.
-- Its arguments are SEED STUDIES REVIEWERS. Requests take the studies in turn, so they conflict only if there are few.
local studies, reviewers, sent = 0, 0, 0

local function digits(count)
  local text = ""
  for _ = 1, count do text = text .. string.format("%x", math.random(0, 15)) end
  return text
end

function init(args)
  math.randomseed(tonumber(args[1])) -- a repeated command id would be replayed, not saved
  studies, reviewers = tonumber(args[2]), tonumber(args[3])
  wrk.method = "POST"
  wrk.headers["Content-Type"] = "application/json"
end

function request()
  sent = sent + 1
  local study, reviewer, first, answers = sent % studies + 1, math.random(reviewers), math.random(191), {}
  for question = first, first + 9 do
    answers[#answers + 1] = string.format('{"question":%d,"answer":{"value":"%s"}}', question, digits(16))
  end
  return wrk.format(nil, nil, nil, string.format(
    '{"commandId":"%s-%s-4%s-8%s-%s","studyId":%d,"sessionId":%d,"userId":%d,"formVersion":1,"answers":[%s]}',
    digits(8), digits(4), digits(3), digits(3), digits(12), study, study * 100 + reviewer, reviewer,
    table.concat(answers, ",")))
end
