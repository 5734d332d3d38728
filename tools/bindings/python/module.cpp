// SPDX-License-Identifier: MIT
// kparse._native: the C interface, one function for each. kparse/_native.pyi has the types.
#include <algorithm>
#include <cstring>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <nanobind/nanobind.h>
#include <nanobind/stl/pair.h>
#include <nanobind/stl/string.h>
#include <nanobind/stl/vector.h>

#include "base/support/url.h"
#include "bindings/python/codecs.h"
#include "bindings/python/interpreter.h"
#include "bindings/python/rows.h"

namespace nb = nanobind;

namespace kparse::python {
namespace {

using Words = std::vector<nb::bytes>;

std::vector<const char*> c_list(const Words& words) {
  std::vector<const char*> list;
  for (const nb::bytes& word : words) list.push_back(word.c_str());
  list.push_back(nullptr);
  return list;
}

/// Runs `call` without the GIL. Returns the status, error, warnings and data of its result.
template <class Call>
nb::tuple run(const Call& call) {
  std::unique_ptr<kparse_result, void (*)(kparse_result*)> result(nullptr, kparse_result_free);
  {
    const nb::gil_scoped_release released;
    result.reset(call());
  }
  raise_pending();
  std::size_t size = 0;
  const char* const data = kparse_result_data(result.get(), &size);
  return nb::make_tuple(static_cast<int>(kparse_result_status(result.get())),
                        nb::bytes(kparse_result_error(result.get())), nb::bytes(kparse_result_warnings(result.get())),
                        nb::bytes(data, size));
}

/// Owns an Arrow struct.
template <class T>
struct Released : T {
  Released() : T() {}
  Released(const Released&) = delete;
  Released& operator=(const Released&) = delete;
  ~Released() {
    if (this->release != nullptr) this->release(this);
  }
};

/// `read(offset, size)` returns bytes, and None after an error.
class File {
 public:
  File(std::uint64_t size, nb::callable read) : read_(std::move(read)), handle_(kparse_file_new(size, read_at, this)) {
    if (handle_ == nullptr) throw std::bad_alloc();
  }
  File(const File&) = delete;
  File& operator=(const File&) = delete;
  ~File() {
    const nb::gil_scoped_release released;  // A read that it waits for needs the GIL.
    kparse_file_free(handle_);
  }

  [[nodiscard]] std::string path() const { return kparse_file_path(handle_); }

 private:
  static std::int64_t read_at(void* context, std::uint64_t offset, void* to, std::size_t size) noexcept {
    const nb::gil_scoped_acquire held;
    try {
      const auto data = nb::cast<nb::bytes>(static_cast<File*>(context)->read_(offset, size));
      if (data.size() > size) return -1;
      std::memcpy(to, data.c_str(), data.size());
      return static_cast<std::int64_t>(data.size());
    } catch (const std::exception&) {
      return -1;
    }
  }

  nb::callable read_;
  kparse_file* handle_;
};

struct Summary {
  Summary() = default;
  Summary(const Summary&) = delete;
  Summary& operator=(const Summary&) = delete;
  ~Summary() { kparse_summary_free(handle); }

  nb::tuple analyze(const Words& paths, const Words& options) {
    const auto c_paths = c_list(paths), c_options = c_list(options);
    const kparse_callbacks callbacks = make_callbacks();
    return run([&] { return kparse_analyze(c_paths.data(), c_options.data(), &callbacks, &handle); });
  }
  nb::tuple merge(const std::vector<std::pair<nb::bytes, nb::bytes>>& parts, const Words& options) {
    std::vector<kparse_saved> saved;
    saved.reserve(parts.size());
    for (const auto& [name, bytes] : parts) saved.push_back({name.c_str(), bytes.c_str(), bytes.size()});
    const auto c_options = c_list(options);
    const kparse_callbacks callbacks = make_callbacks();
    return run([&] { return kparse_merge(saved.data(), saved.size(), c_options.data(), &callbacks, &handle); });
  }

  kparse_summary* handle = nullptr;
};

/// One reading of a table.
struct Stream {
  nb::tuple open(const std::string& table, const Words& paths, const Words& options, std::shared_ptr<WarningLog> log,
                 bool announce) {
    const auto c_paths = c_list(paths), c_options = c_list(options);
    const kparse_callbacks callbacks = make_callbacks(std::move(log), announce);
    return run([&] { return kparse_table(table.c_str(), c_paths.data(), c_options.data(), &callbacks, stream.get()); });
  }
  nb::capsule into_capsule() {
    return {stream.release(), "arrow_array_stream",
            [](void* pointer) noexcept { delete static_cast<Released<ArrowArrayStream>*>(pointer); }};
  }
  /// An error number, its message, and the next rows. There are none at the end.
  nb::tuple next_rows() {
    // Python's garbage collector would visit the dicts of a whole batch again and again.
    constexpr std::int64_t most_rows = 256;
    Released<ArrowSchema> schema;
    int error = stream->get_schema(stream.get(), &schema);
    if (error == 0 && (!batch || next_row == batch->length)) {
      const nb::gil_scoped_release released;
      next_row = 0;
      error = stream->get_next(stream.get(), &batch.emplace());
    }
    raise_pending();
    if (error != 0) return nb::make_tuple(error, nb::bytes(stream->get_last_error(stream.get())), nb::list());
    if (!batch || batch->release == nullptr) return nb::make_tuple(0, nb::bytes(""), nb::list());
    const std::int64_t from = std::exchange(next_row, std::min(next_row + most_rows, batch->length));
    return nb::make_tuple(0, nb::bytes(""), rows_of(schema, *batch, from, next_row));
  }
  std::vector<std::string> columns() {
    Released<ArrowSchema> schema;
    if (stream->get_schema(stream.get(), &schema) != 0) throw std::bad_alloc();
    std::vector<std::string> names;
    names.reserve(static_cast<std::size_t>(schema.n_children));
    for (std::int64_t i = 0; i < schema.n_children; ++i) names.emplace_back(schema.children[i]->name);
    return names;
  }

  std::unique_ptr<Released<ArrowArrayStream>> stream = std::make_unique<Released<ArrowArrayStream>>();
  std::optional<Released<ArrowArray>> batch;
  std::int64_t next_row = 0;  ///< In `batch`.
};

/// A shared_ptr that nanobind makes needs the GIL to be released, and a stream may end on any thread.
struct Warnings {
  std::shared_ptr<WarningLog> log = std::make_shared<WarningLog>();
};

void define_functions(nb::module_& m) {
  m.def("version", kparse_version);
  m.def("decode", [](const nb::bytes& bytes, const Words& options) {
    return run([data = bytes.c_str(), size = bytes.size(), list = c_list(options)] {
      return kparse_decode(data, size, list.data());
    });
  });
  m.def("check", [](const nb::bytes& bytes, const Words& options) {
    return run([data = bytes.c_str(), size = bytes.size(), list = c_list(options)] {
      return kparse_check(data, size, list.data());
    });
  });
  m.def("check_exchange", [](const nb::bytes& request, const nb::bytes& response, const Words& options) {
    const std::string_view first(request.c_str(), request.size()), second(response.c_str(), response.size());
    return run([first, second, list = c_list(options)] {
      return kparse_check_exchange(first.data(), first.size(), second.data(), second.size(), list.data());
    });
  });
  m.def("encode", [](const std::string& json, const Words& options) {
    return run([&, list = c_list(options)] { return kparse_encode(json.data(), json.size(), list.data()); });
  });
  m.def("save", [](const Words& paths, const Words& options) {
    const auto c_paths = c_list(paths), c_options = c_list(options);
    const kparse_callbacks callbacks = make_callbacks();
    return run([&] { return kparse_save(c_paths.data(), c_options.data(), &callbacks); });
  });
  m.def("separate_html", [](const Words& paths, const Words& options) {
    const auto c_paths = c_list(paths), c_options = c_list(options);
    const kparse_callbacks callbacks = make_callbacks();
    return run([&] { return kparse_separate_html(c_paths.data(), c_options.data(), &callbacks); });
  });
  m.def("check_output",
        [](const nb::bytes& output, const std::string& table, const Words& paths, const Words& options) {
          const auto c_paths = c_list(paths), c_options = c_list(options);
          return run([&, name = output.c_str()] {
            return kparse_check_output(name, table.empty() ? nullptr : table.c_str(), c_paths.data(), c_options.data());
          });
        });
  m.def("permit_output", [](int descriptor, const nb::bytes& output, const std::string& table, const Words& paths,
                            const Words& options) {
    const auto c_paths = c_list(paths), c_options = c_list(options);
    return run([&, name = output.c_str()] {
      return kparse_permit_output(descriptor, name, table.empty() ? nullptr : table.c_str(), c_paths.data(),
                                  c_options.data());
    });
  });
  m.def("find_config", [] { return run([] { return kparse_find_config(); }); });
  m.def("shown_argument", [](const nb::bytes& argument) {
    const std::string shown = url::shown_argument({argument.c_str(), argument.size()});
    return nb::bytes(shown.data(), shown.size());
  });
  m.def("find_hosts",
        [](const Words& paths) { return run([list = c_list(paths)] { return kparse_find_hosts(list.data()); }); });
}

void define_classes(nb::module_& m) {
  nb::class_<Summary>(m, "Summary")
      .def(nb::init<>())
      .def("__bool__", [](const Summary& self) { return self.handle != nullptr; })
      .def("analyze", &Summary::analyze)
      .def("merge", &Summary::merge)
      .def("render",
           [](const Summary& self, const std::string& format) {
             return run([&] { return kparse_summary_render(self.handle, format.c_str()); });
           })
      .def("rename", [](Summary& self, const nb::bytes& from, const nb::bytes& to) {
        return run(
            [&, old = from.c_str(), name = to.c_str()] { return kparse_summary_rename(self.handle, old, name); });
      });
  nb::class_<File>(m, "File").def(nb::init<std::uint64_t, nb::callable>()).def("path", &File::path);
  nb::class_<Warnings>(m, "Warnings").def(nb::init<>()).def("messages", [](const Warnings& self) {
    return self.log->messages();
  });
  nb::class_<Stream>(m, "Stream")
      .def(nb::init<>())
      .def("open", [](Stream& self, const std::string& table, const Words& paths, const Words& options,
                      const Warnings& warnings,
                      bool announce) { return self.open(table, paths, options, warnings.log, announce); })
      .def("into_capsule", &Stream::into_capsule)
      .def("next_rows", &Stream::next_rows)
      .def("columns", &Stream::columns);
}

}  // namespace
}  // namespace kparse::python

NB_MODULE(_native, m) {
  // Notebooks and Dask workers keep objects until the process ends.
  nb::set_leak_warnings(false);
  kparse::python::remember_main_thread();
  kparse::python::define_functions(m);
  kparse::python::define_codecs(m);
  kparse::python::define_classes(m);
}
