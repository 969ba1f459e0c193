#include "api/http/downloads.hpp"

#include "actors/thread_pool.hpp"
#include "api/http/feed_calls.hpp"

namespace sluice::http {

void work_on_file(bridge& b, const call_ptr& c, std::function<result<std::string>()> work,
                  std::function<void(std::string&)> done) {
  constexpr std::size_t waiting_max = 100;
  auto finish = routes::or_fail<std::string>(b, c, std::move(done));
  auto task = [finish = std::move(finish), work = std::move(work)] { finish(work()); };
  auto* queue = b.services().node.downloads;
  if (queue == nullptr)
    task();
  else if (!queue->run(std::move(task), waiting_max))
    b.fail(c, errc::overloaded, "too many files are being written; try again in a moment");
}

void answer_download(bridge& b, const call_ptr& c, download file) {
  work_on_file(b, c, std::move(file.write), [&b, c, name = file.name, type = file.media_type](std::string& bytes) {
    net::response r;
    r.content_type = type;
    r.body = std::move(bytes);
    r.field("Content-Disposition", "attachment; filename=\"" + name + "\"");
    b.answer(c, std::move(r));
  });
}

} // namespace sluice::http
